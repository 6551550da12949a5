package io.quorate.locks;

import io.quorate.client.Channel;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.sim.Rehearsal;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Three members in virtual time, and the network by which any number of clients reach them. */
final class SimulatedWorld {
    static final long MS = 1_000_000;
    static final int MEMBERS = 3;

    private record Event(long atNs, long number, Runnable action) {
    }

    private record Asker(long correlation, Consumer<ClientReply> onReply) {
    }

    final SplittableRandom random;
    final LockRules rules = new LockRules(this);
    final Rehearsal cluster;
    private final Queue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::atNs).thenComparingLong(Event::number));
    private final Map<Long, Asker> askers = new HashMap<>();
    private final Channel.ReplyHandler onReply = this::onReply;
    private long count;

    SimulatedWorld(final long seed) {
        random = new SplittableRandom(seed);
        final NodeConfigBuilder config = NodeConfig.builder().cluster(1).self(1).bootstrap(true)
                .directory(Path.of("unused")).set("max-command", "1KiB").set("heartbeat", "50ms")
                .set("election-timeout", "300ms..600ms").set("snapshot.entries", "100")
                .set("snapshot.keep", "10");
        for (int id = 1; id <= MEMBERS; id++) {
            config.member(id, "127.0.0.1:" + id);
        }
        cluster = new Rehearsal(seed, config.build(), () -> new ObservedCoordinator(rules),
                "LockSimulationTest, seed " + seed);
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
            cluster.passUntil(nowNs() + MS);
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
        final Asker asker = askers.remove(reply.correlation());
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[reply.buffer().capacity()]);
        bytes.putBytes(0, reply.buffer(), 0, bytes.capacity());
        final ClientReply copy = new ClientReply();
        copy.wrap(bytes, 0, bytes.capacity());
        asker.onReply.accept(copy.correlation(asker.correlation));
    }

    /** Crashes, pauses or cuts off a member, or all, for a while; returns for how long. */
    long strikeMembers() {
        final int id = 1 + random.nextInt(MEMBERS);
        final long durationNs = someMs(50, 2_500);
        switch (random.nextInt(6)) {
            case 0, 1 -> cluster.crash(id, random.nextBoolean());
            case 2 -> cluster.stand(id, durationNs);
            case 3 -> isolate(id, 1);
            case 4 -> cluster.transfer(id);
            default -> {
                for (int each = 1; each <= MEMBERS; each++) {
                    cluster.crash(each, true);
                }
            }
        }
        after(durationNs, () -> {
            isolate(id, 0);
            for (int each = 1; each <= MEMBERS; each++) {
                cluster.start(each);
            }
        });
        return durationNs;
    }

    private void isolate(final int id, final double share) {
        for (int other = 1; other <= MEMBERS; other++) {
            cluster.lose(id, other, share);
            cluster.lose(other, id, share);
        }
    }
}
