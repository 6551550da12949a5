/**
 * Internal: a client's connections to the members.
 */
@Internal
package io.quorate.transport.aeron.client;

import io.quorate.Internal;
