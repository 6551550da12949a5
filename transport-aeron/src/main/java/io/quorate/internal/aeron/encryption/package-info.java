/**
 * Internal: the handshake and the keys at the two ends of one Aeron stream.
 */
@Internal
package io.quorate.internal.aeron.encryption;

import io.quorate.Internal;
