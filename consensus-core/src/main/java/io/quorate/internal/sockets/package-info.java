/**
 * Internal: what the transports and the liveness links share about sockets. It finds addresses,
 * reads the settings of TCP, and lets two transports wait together.
 */
@Internal
package io.quorate.internal.sockets;

import io.quorate.Internal;
