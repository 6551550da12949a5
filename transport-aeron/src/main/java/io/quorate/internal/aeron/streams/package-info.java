/**
 * What members and clients both need to use Aeron's streams: addresses, stream ids,
 * offering frames, and reporting errors.
 */
package io.quorate.internal.aeron.streams;
