package io.quorate.internal.sim.clients;

import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Outcome;
import io.quorate.sim.Fault;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A cluster with a slow state machine, whose client sends ten times what it can execute, for
 * several call timeouts. Most of that capacity must still be answered, and hardly any call may end
 * in doubt.
 */
public final class OverloadRun {
    private static final int WINDOW = 64;
    private static final int EXCESS = 10;
    private static final int TIMEOUTS = 4;
    private static final int ANSWERED_PERCENT_MIN = 80;

    private final SimulationContext sim;
    private final SeededRandom random;
    private final long applyNs;
    private final Map<Outcome, Integer> ends = new EnumMap<>(Outcome.class);
    private ClientProcess process;
    private int open;

    /** Creates the cluster, which has no faults of its own. */
    public OverloadRun(final SimulationContext sim, final InvariantChecker checks,
            final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        applyNs = sim.cluster.electionNsMax() / 20;
        checks.allowLostWrites();                        // these commands have no numbers
        sim.machines = node -> (_, _, _, _, _) -> {
            node.execute(applyNs);
            return 0;
        };
        sim.startCalm(random);
    }

    /** Measures the capacity with a burst that fits, and then exceeds it. */
    public void run() {
        process = new ClientProcess(sim, random.fork(), 2 * sim.cluster.electionNsMax(),
                20 * sim.cluster.electionNsMax(), WINDOW);
        process.transport.widen();
        while (answered() == 0) {
            burst(1);
        }
        // The first window travels as one batch, and is quicker than a steady stream.
        final long eachNs = Math.max(applyNs, (burst(3 * WINDOW) - burst(WINDOW)) / (2 * WINDOW));
        sim.coverage.count(Fault.LASTING_OVERLOAD);
        ends.clear();
        final long beganNs = sim.time.nowNs();
        final long term = newestTerm();
        int calls = 0;
        for (; sim.time.nowNs() - beganNs < TIMEOUTS * process.callNs; calls += EXCESS) {
            IntStream.range(0, EXCESS).forEach(_ -> submit());
            sim.time.runFor(eachNs);
        }
        final int inTime = answered();
        burst(0);
        final boolean isPoor = 100L * inTime * EXCESS < (long) ANSWERED_PERCENT_MIN * calls
                || 100L * ends.getOrDefault(Outcome.INDETERMINATE, 0) >= calls
                || ends.containsKey(Outcome.NOT_LEADER);
        if (isPoor && newestTerm() == term) {            // elections cost capacity, too
            throw new RuleViolation("I17 overload: {} calls at ten times the capacity ended as {}",
                    calls, ends);
        }
        process.close();
    }

    /** Sends so many commands at once, and returns how long it took until no call was open. */
    private long burst(final int commands) {
        final long beganNs = sim.time.nowNs();
        IntStream.range(0, commands).forEach(_ -> submit());
        while (open > 0) {
            sim.time.next(Long.MAX_VALUE);
        }
        return sim.time.nowNs() - beganNs;
    }

    private void submit() {
        final ClientProcess.Call call = process.begin("a command");
        open++;
        process.client.submit(new byte[Long.BYTES], reply -> {
            open--;
            call.hasEnded = true;
            ends.merge(reply.outcome(), 1, Integer::sum);
        });
    }

    private int answered() {
        return ends.getOrDefault(Outcome.COMMITTED, 0);
    }

    private long newestTerm() {
        return sim.nodes.stream().mapToLong(node -> node.raft().term()).max().orElseThrow();
    }
}
