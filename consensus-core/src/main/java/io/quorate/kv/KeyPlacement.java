package io.quorate.kv;

import io.quorate.internal.abilities.Placement;
import io.quorate.internal.abilities.Shard;
import org.agrona.DirectBuffer;

/** Refuses the {@link KeyValue} requests whose key belongs to another shard. */
final class KeyPlacement extends Placement {
    @Override
    public String refusalIn(final Shard asked, final DirectBuffer request, final int offset,
            final int length) {
        final int keyLength = KeyValue.checkedKeyLength(request, offset, length, true);
        return keyLength < 0 || KeyValue.isForAnyShard(request, offset) ? null
                : asked.refusalOf("key", request, offset + KeyValue.HEAD_LENGTH, keyLength);
    }
}
