package io.quorate.internal.sim.clients;

import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.sim.cluster.SimulatedClientTransport;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Runs one production client on simulated connections, and requires that each of its calls ends
 * within the call timeout (I15). It runs when something has arrived, and else at a steady pace.
 */
final class ClientProcess {
    static final int WINDOW = 8;
    private static final int CYCLES_PER_HEARTBEAT = 2;

    final SimulatedClientTransport transport;
    final QuorateClient client;
    final long callNs;
    private final SimulationContext sim;
    private final long paceNs;
    private final Deque<Call> calls = new ArrayDeque<>();        // from the oldest open one on
    private RuleViolation violation;                     // seen in a callback; null for none
    private long pausedUntilNs;
    private boolean isWakeDue;
    private boolean isClosed;

    /** A call that has begun. */
    static final class Call {
        private final String what;
        private final long beganNs;
        boolean hasEnded;

        private Call(final String what, final long beganNs) {
            this.what = what;
            this.beganNs = beganNs;
        }
    }

    ClientProcess(final SimulationContext sim, final SeededRandom random, final long responseNs,
            final long callNs) {
        this(sim, random, responseNs, callNs, WINDOW);
    }

    ClientProcess(final SimulationContext sim, final SeededRandom random, final long responseNs,
            final long callNs, final int window) {
        this.sim = sim;
        this.callNs = callNs;
        paceNs = sim.cluster.heartbeatNs() / CYCLES_PER_HEARTBEAT;
        transport = new SimulatedClientTransport(sim, random, this::wake);
        final ClientBuilder builder = QuorateClient.builder(RunParameters.CLUSTER_ID).window(window)
                .callTimeout(Duration.ofNanos(callNs)).responseTimeout(Duration.ofNanos(responseNs))
                .pause(Duration.ofNanos(paceNs)).transport("simulated", transport)
                .clock(sim.time::nowNs).inline();
        for (int id = 1; id <= sim.cluster.nodes(); id++) {
            builder.member(id, "member-" + id + ":1");
        }
        client = builder.connect();
        sim.time.after(paceNs, this::pace);
    }

    private void pace() {
        if (!isClosed) {
            work();
            sim.time.after(paceNs, this::pace);
        }
    }

    private void wake() {
        if (!isWakeDue) {
            isWakeDue = true;
            sim.time.after(0, () -> {
                isWakeDue = false;
                work();
            });
        }
    }

    private void work() {
        if (isClosed || isPaused()) {
            return;
        }
        sim.plant.onClientCycle(client);
        client.doWork();
        if (violation != null) {
            throw violation;
        }
        while (!calls.isEmpty() && calls.peek().hasEnded) {
            calls.remove();
        }
        if (!calls.isEmpty() && sim.time.nowNs() - calls.peek().beganNs > callNs + paceNs) {
            throw new RuleViolation("I15 calls: {} has not ended within its call timeout",
                    calls.peek().what);
        }
    }

    /** Notes a call that the caller is about to begin. */
    Call begin(final String what) {
        final Call call = new Call(what, sim.time.nowNs());
        calls.add(call);
        wake();
        return call;
    }

    /** Keeps a violation for the end of the cycle, as the client ignores what callbacks throw. */
    void report(final RuleViolation seen) {
        violation = seen;
    }

    /** Stops the client for that long, after one more cycle. */
    void pause(final long durationNs) {
        work();
        pausedUntilNs = sim.time.nowNs() + durationNs;
    }

    boolean isPaused() {
        return sim.time.nowNs() < pausedUntilNs;
    }

    /** Ends all faults of this client and its connections. */
    void heal() {
        pausedUntilNs = 0;
        transport.lose(0);
        sim.nodes.forEach(node -> transport.stall(node.id(), 0));
    }

    void close() {
        isClosed = true;
        client.close();
    }
}
