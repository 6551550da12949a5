package io.quorate.locks;

import io.quorate.client.Channel;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Three members in virtual time, and the network by which any number of clients reach them. */
final class SimulatedWorld {
    static final long MS = 1_000_000;

    private record Event(long atNs, long number, Runnable action) {
    }

    private record Asker(long correlation, Consumer<ClientReply> onReply) {
    }

    final SplittableRandom random;
    final LockRules rules = new LockRules(this);
    final SimulatedMembers cluster;
    private final Queue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::atNs).thenComparingLong(Event::number));
    private final Map<Long, Asker> askers = new HashMap<>();
    private final Channel.ReplyHandler onReply = this::onReply;
    private long count;

    SimulatedWorld(final long seed, final Function<SimulatedWorld, SimulatedMembers> members) {
        random = new SplittableRandom(seed);
        cluster = members.apply(this);
    }

    long nowNs() {
        return cluster.nowNs();
    }

    void after(final long delayNs, final Runnable action) {
        events.add(new Event(nowNs() + Math.max(0, delayNs), count++, action));
    }

    /** A random time between two numbers of milliseconds, in nanoseconds. */
    long someMs(final long min, final long max) {
        return random.nextLong(min * MS, max * MS);
    }

    /** Lets time pass, or until a rule is broken; the action runs after each millisecond. */
    void pass(final long durationNs, final Runnable afterStep) {
        for (final long endNs = nowNs() + durationNs;
                nowNs() < endNs && rules.broken() == null;) {
            cluster.step();
            cluster.way().poll(onReply);
            while (!events.isEmpty() && events.peek().atNs <= nowNs()) {
                events.remove().action.run();
            }
            afterStep.run();
        }
    }

    /** Takes a client's request; the reply that is passed on is a copy. */
    void send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length, final Consumer<ClientReply> onAnswer) {
        askers.put(++count, new Asker(request.correlation(), onAnswer));
        cluster.way().send(member, ClientRequest.allocated().kind(request.kind(), request.level())
                .correlation(count).session(request.session())
                .seq(request.seq(), request.firstOutstanding()), body, offset, length);
    }

    private void onReply(final ClientReply reply) {
        if (reply.correlation() == LeaderNotice.CORRELATION) {
            return;                                      // as if it were lost
        }
        final Asker asker = askers.remove(reply.correlation());
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[reply.buffer().capacity()]);
        bytes.putBytes(0, reply.buffer(), 0, bytes.capacity());
        final ClientReply copy = new ClientReply();
        copy.wrap(bytes, 0, bytes.capacity());
        asker.onReply.accept(copy.correlation(asker.correlation));
    }
}
