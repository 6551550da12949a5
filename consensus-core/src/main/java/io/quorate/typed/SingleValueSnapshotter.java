package io.quorate.typed;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes and restores snapshots of a state that is one value. The first record is the length of the
 * encoded value, in four bytes; the others are its pieces.
 */
final class SingleValueSnapshotter<S> {
    private static final int PIECE = 64 << 10;

    private final Codec codec;
    private final Class<S> type;
    private final Supplier<S> state;
    private final Consumer<S> restore;
    private byte[] restored;                             // null before the first record
    private int filled;

    SingleValueSnapshotter(final Codec codec, final Class<S> type, final Supplier<S> state,
            final Consumer<S> restore) {
        this.codec = codec;
        this.type = type;
        this.state = state;
        this.restore = restore;
    }

    /** Encodes the state. It is decoded once too, because the snapshot will replace the log. */
    SnapshotView take() {
        final S value = state.get();
        final byte[] encoded;
        try {
            encoded = RecordCodec.encode(codec, Encoding.SNAPSHOT, value, type);
        } catch (final Exception e) {
            throw new CodecException("the state cannot be encoded for a snapshot", e);
        }
        decode(encoded.clone());
        return new View(new UnsafeBuffer(encoded));
    }

    void beginRestore() {
        restored = null;
        filled = 0;
    }

    void restore(final DirectBuffer record, final int offset, final int length) {
        if (restored == null) {
            restored = new byte[record.getInt(offset, LITTLE_ENDIAN)];
        } else {
            record.getBytes(offset, restored, filled, length);
            filled += length;
        }
        if (filled == restored.length) {
            restore.accept(decode(restored));
            beginRestore();
        }
    }

    @SuppressWarnings("unchecked")                       // Class.cast refuses long.class
    private S decode(final byte[] encoded) {
        try {
            return (S) codec.decode(encoded, type);
        } catch (final Exception e) {
            throw new CodecException("the snapshot cannot be decoded as " + type.getName(), e);
        }
    }

    private static final class View implements SnapshotView {
        private final DirectBuffer value;
        private int written = -1;                        // until the length is written

        View(final DirectBuffer value) {
            this.value = value;
        }

        @Override
        public boolean write(final SnapshotSink sink, final int maxBytes) {
            if (written < 0) {
                final UnsafeBuffer length = new UnsafeBuffer(new byte[Integer.BYTES]);
                length.putInt(0, value.capacity(), LITTLE_ENDIAN);
                sink.put(length, 0, Integer.BYTES);
                written = 0;
            }
            final long end = Math.min(value.capacity(), (long) written + maxBytes);
            while (written < end) {
                final int piece = Math.min(PIECE, value.capacity() - written);
                sink.put(value, written, piece);
                written += piece;
            }
            return written == value.capacity();
        }

        @Override
        public void close() {
            // the bytes are on the heap
        }
    }
}
