/**
 * What the transports and the liveness links share about sockets. It finds addresses,
 * reads the settings of TCP, and lets two transports wait together.
 */
package io.quorate.internal.sockets;
