package io.quorate.locks;

import static io.quorate.locks.SimulatedWorld.MS;

import io.quorate.client.ClientBuilder;
import io.quorate.client.InMemoryChannel;
import io.quorate.client.QuorateClient;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;

/**
 * A process with the production client. Its clocks are up to 4 % off. It can be paused, suspended
 * with its machine, cut off and killed.
 */
final class SimulatedProcess extends InMemoryChannel implements Scheduler {
    final SimulatedWorld world;
    final QuorateClient client;
    private final double rate;
    private final Queue<ClientReply> arrived = new ArrayDeque<>();
    private final Queue<Runnable> due = new ArrayDeque<>();
    private long suspendedNs;                    // which its monotonic clock has not counted
    private long resumedNs;                      // it stands still until then
    private long reconnectedNs;
    private boolean losesOnlyReplies;
    private boolean isDead;

    SimulatedProcess(final SimulatedWorld world) {
        this.world = world;
        rate = 0.96 + 0.04 * world.random.nextInt(3);
        final ClientBuilder builder = QuorateClient.builder(1)
                .responseTimeout(Duration.ofMillis(400))
                .callTimeout(Duration.ofMillis(world.random.nextInt(500, 5_000)))
                .deadTimeout(Duration.ofSeconds(1), Duration.ofSeconds(2));
        for (int id = 1; id <= SimulatedMembers.COUNT; id++) {
            builder.member(id, "");
        }
        client = builder.connect(this, this::nanoTime);
    }

    /** Runs what is due, if the process runs. Replies and timers race, as their threads do. */
    void step() {
        if (isRunning()) {
            if (world.random.nextBoolean()) {
                client.doWork();
            }
            while (!due.isEmpty()) {
                due.remove().run();
            }
            client.doWork();
        }
    }

    boolean isRunning() {
        return !isDead && world.nowNs() >= resumedNs;
    }

    /** For how long it has run without a pause. */
    long runningNs() {
        return isRunning() ? world.nowNs() - resumedNs : 0;
    }

    void pause(final long durationNs, final boolean isSuspended) {
        if (isRunning()) {
            resumedNs = world.nowNs() + durationNs;
            suspendedNs += isSuspended ? durationNs : 0;
        }
    }

    void cutOff(final long durationNs, final boolean onlyReplies) {
        reconnectedNs = world.nowNs() + durationNs;
        losesOnlyReplies = onlyReplies;
    }

    void kill() {
        isDead = true;
    }

    @Override
    public long nanoTime() {
        return (long) ((world.nowNs() - suspendedNs) * rate);
    }

    @Override
    public long wallMs() {
        return (long) (world.nowNs() * rate) / MS;
    }

    @Override
    public void after(final long delayNs, final Runnable action) {
        final long dueNs = nanoTime() + delayNs;
        world.after((long) (delayNs / rate), () -> {
            if (!isDead) {
                due.add(() -> {
                    if (dueNs - nanoTime() > MS) {               // it was suspended meanwhile
                        after(dueNs - nanoTime(), action);
                    } else {
                        action.run();
                    }
                });
            }
        });
    }

    /** The user's code is slow now and then. */
    @Override
    public void execute(final Runnable userCode) {
        after(world.random.nextInt(20) == 0 ? world.someMs(0, 500) : 0, userCode);
    }

    @Override
    public long uniqueId() {
        return world.random.nextLong() | 1;
    }

    @Override
    public void warn(final String text) {
        // nobody reads the log of a simulated process
    }

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        if (losesOnlyReplies || world.nowNs() >= reconnectedNs) {
            world.send(member, request, body, offset, length, this::onReply);
        }
        return true;
    }

    private void onReply(final ClientReply reply) {
        if (world.nowNs() >= reconnectedNs) {
            world.after(world.random.nextInt(50) == 0 ? world.someMs(0, 350) : 0,
                    () -> arrived.add(reply));
        }
    }

    @Override
    public int poll(final ReplyHandler handler) {
        final int count = arrived.size();
        for (int i = 0; i < count; i++) {
            handler.onReply(arrived.remove());
        }
        return count;
    }

    @Override
    public void close() {
        arrived.clear();
    }
}
