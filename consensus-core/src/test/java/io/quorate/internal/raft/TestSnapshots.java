package io.quorate.internal.raft;

import io.quorate.internal.messages.SnapshotCheck;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotWriter;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** The snapshots of a {@link TestMember}. Each is durable as soon as it is finished. */
final class TestSnapshots implements SnapshotStore {
    private Snapshot newest;

    @Override
    public Snapshot newest() {
        return newest;
    }

    @Override
    public boolean canReplaceNewest() {
        return true;
    }

    @Override
    public SnapshotWriter begin(final long lastIndex, final long lastTerm) {
        return new Bytes(lastIndex, lastTerm);
    }

    @Override
    public void close() {
        // holds nothing but memory
    }

    private final class Bytes implements Snapshot, SnapshotWriter {
        private final ExpandableArrayBuffer content = new ExpandableArrayBuffer();
        private final long index;
        private final long term;
        private final SnapshotCheck check;
        private State state = State.WRITING;

        Bytes(final long index, final long term) {
            this.index = index;
            this.term = term;
            check = new SnapshotCheck(TestMember.CLUSTER, index, term);
        }

        @Override
        public int offer(final DirectBuffer bytes, final int offset, final int length) {
            content.putBytes((int) written(), bytes, offset, length);
            if (!check.take(bytes, offset, length)) {
                abandon();
            }
            return length;
        }

        @Override
        public void finish() {
            if (state == State.WRITING && check.isWhole()) {
                state = State.DURABLE;
                newest = this;
            } else {
                abandon();
            }
        }

        @Override
        public void abandon() {
            state = state == State.WRITING ? State.DAMAGED : state;
        }

        @Override
        public void read(final long position, final MutableDirectBuffer to, final int offset,
                final int length) {
            to.putBytes(offset, content, (int) position, length);
        }

        @Override
        public State state() {
            return state;
        }

        @Override
        public long lastIndex() {
            return index;
        }

        @Override
        public long lastTerm() {
            return term;
        }

        @Override
        public long written() {
            return check.length();
        }

        @Override
        public long length() {
            return written();
        }

        @Override
        public long digest() {
            return check.digest();
        }

        @Override
        public void retain() {
            // needs no count
        }

        @Override
        public void release() {
            // needs no count
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }
}
