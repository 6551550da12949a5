/** Operators' requests, which come by the client protocol and are never forwarded. */
@Internal
package io.quorate.node.admin;

import io.quorate.Internal;
