/** The node's side of the submitters of this process: their common ring, and their replies. */
@Internal
package io.quorate.node.local;

import io.quorate.Internal;
