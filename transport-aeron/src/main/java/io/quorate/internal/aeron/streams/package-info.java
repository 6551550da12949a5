/**
 * Internal: what members and clients both need to use Aeron's streams: addresses, stream ids,
 * offering frames, and reporting errors.
 */
@Internal
package io.quorate.internal.aeron.streams;

import io.quorate.Internal;
