package io.quorate.internal.sim.events;

import io.quorate.sim.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Records the events of a run: the newest ones, to be printed after a failure, and a hash over all.
 * Two runs of one seed have the same hash, on any machine and any JDK.
 */
public final class Trace {
    private static final int REMEMBERED = 60;

    private record Line(long timeNs, Event event, int node, String label, long a, long b, long c,
            long d) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%13.6f ms  %s%s", timeNs / 1e6,
                    node == 0 ? "" : "node " + node + " ", event.tell(label, a, b, c, d));
        }
    }

    private final EventQueue time;
    private final Consumer<String> listener;
    private final Deque<Line> newest = new ArrayDeque<>();
    private long hash = 0x51_7C_C1_B7_27_22_0A_95L;

    /** {@code listener} is told every event in words as it happens; null for none. */
    public Trace(final EventQueue time, final Consumer<String> listener) {
        this.time = time;
        this.listener = listener;
    }

    public void note(final Event event, final int node, final String label, final long a,
            final long b, final long c, final long d) {
        if (newest.size() == REMEMBERED) {
            newest.removeFirst();
        }
        newest.addLast(new Line(time.nowNs(), event, node, label, a, b, c, d));
        mix(time.nowNs() ^ (long) event.mark() << 32 ^ (long) node << 24);
        mix(a + 31 * b);
        mix(c + 31 * d);
        if (listener != null) {
            listener.accept(newest.getLast().toString());
        }
    }

    private void mix(final long value) {
        hash = Long.rotateLeft((hash ^ value) * 0x9E37_79B9_7F4A_7C15L, 29);
    }

    public long hash() {
        return hash;
    }

    /** Returns the newest events as text, oldest first. */
    public List<String> newest() {
        return newest.stream().map(Line::toString).toList();
    }
}
