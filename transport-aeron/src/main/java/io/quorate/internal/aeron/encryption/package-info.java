/**
 * The handshake and the keys at the two ends of one Aeron stream.
 */
package io.quorate.internal.aeron.encryption;
