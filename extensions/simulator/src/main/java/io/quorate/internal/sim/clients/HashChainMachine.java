package io.quorate.internal.sim.clients;

import io.quorate.internal.frames.Crc32c;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A state machine that ends each reply with a hash over every command so far: a node that skips or
 * swaps one replies wrong from then on, whatever the state machine within makes of it.
 */
public final class HashChainMachine implements StateMachine {
    private final StateMachine within;                   // null if there is none
    private long hash;
    private int restored;                                // records so far of a snapshot

    HashChainMachine(final StateMachine within) {
        this.within = within;
    }

    /** Replies with the hash alone. */
    public HashChainMachine() {
        this(null);
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final int replied = within == null ? 0
                : within.apply(index, command, offset, length, reply);
        final long crc = Crc32c.of(command, offset, length);
        hash = (hash ^ crc ^ index) * 0x9E37_79B9_7F4A_7C15L;
        reply.putLong(replied, hash);
        return replied + Long.BYTES;
    }

    /** Passes a query to the wrapped state machine; the hash does not change. */
    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        return within == null ? NO_QUERIES : within.query(query, offset, length, reply);
    }

    @Override
    public SnapshotView snapshot() {
        final SnapshotView view = within == null ? null : within.snapshot();
        return within != null && view == null ? null : new HashChainSnapshot(hash, view);
    }

    @Override
    public void beginRestore() {
        hash = 0;
        restored = 0;
        if (within != null) {
            within.beginRestore();
        }
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        if (restored == 0) {
            hash = record.getLong(offset);
        }
        if (restored >= HashChainSnapshot.records(hash)) {
            within.restore(record, offset, length);
        } else if (record.getLong(offset + length - Long.BYTES)
                != HashChainSnapshot.content(hash, restored)) {
            throw new IllegalStateException("record " + restored + " of a snapshot differs from"
                    + " what was written");
        }
        restored++;
    }

    @Override
    public <T> T ability(final Class<T> type) {
        return within == null ? null : within.ability(type);
    }

    /** The part of a reply that the wrapped state machine wrote. */
    static byte[] reply(final DirectBuffer reply) {
        final byte[] within = new byte[reply.capacity() - Long.BYTES];
        reply.getBytes(0, within);
        return within;
    }

    /**
     * A chain's hash and some records made of it, so that a snapshot has more than one piece, then
     * what the state machine within has to say.
     */
    private static final class HashChainSnapshot implements SnapshotView {
        private static final int RECORDS_MAX = 16;
        private static final int RECORD_LENGTH = 96;

        private final long hash;
        private final SnapshotView within;                   // null if there is none
        private final UnsafeBuffer record = new UnsafeBuffer(new byte[RECORD_LENGTH]);
        private int written;

        HashChainSnapshot(final long hash, final SnapshotView within) {
            this.hash = hash;
            this.within = within;
        }

        /** Returns how many records come before those of the wrapped state machine. */
        static int records(final long hash) {
            return 1 + (int) (hash >>> 32 & RECORDS_MAX - 1);
        }

        /** Returns the value with which snapshot record {@code number} is filled. */
        static long content(final long hash, final int number) {
            return hash * (number + 1);
        }

        @Override
        public boolean write(final SnapshotSink sink, final int maxBytes) {
            int bytes = 0;
            while (written < records(hash) && bytes < maxBytes) {
                for (int at = 0; at < RECORD_LENGTH; at += Long.BYTES) {
                    record.putLong(at, content(hash, written));
                }
                sink.put(record, 0, RECORD_LENGTH);
                bytes += RECORD_LENGTH;
                written++;
            }
            final boolean isDone = written == records(hash);
            return isDone && (within == null || within.write(sink, maxBytes));
        }

        @Override
        public void close() {
            if (within != null) {
                within.close();
            }
        }
    }
}
