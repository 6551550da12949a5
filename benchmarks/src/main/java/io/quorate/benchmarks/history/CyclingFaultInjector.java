package io.quorate.benchmarks.history;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Injects one fault after another, with quiet times between. In turn a member crashes and stays
 * away for a while, crashes and restarts at once, and is cut off in one or both directions.
 */
final class CyclingFaultInjector {
    private static final List<String> KINDS = List.of("crash", "restart", "partition");
    private static final List<Fault> CUTS =
            List.of(Fault.PARTITION, Fault.ONE_WAY_OUT, Fault.ONE_WAY);
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TROUBLE_NS = TimeUnit.MILLISECONDS.toNanos(400);

    private final ClusterRig rig;
    private final SplittableRandom random;
    private final Map<String, Integer> struck = new LinkedHashMap<>();
    private int victim;                         // 0 while there is no trouble
    private String kind;
    private Fault fault;
    private long lostBefore;
    private long nextNs;
    private int strikes;

    CyclingFaultInjector(final ClusterRig rig, final long seed) {
        this.rig = rig;
        random = new SplittableRandom(seed);
        nextNs = rig.nowNs() + QUIET_NS;
        KINDS.forEach(each -> struck.put(each, 0));
    }

    void turn(final long nowNs) {
        if (nowNs - nextNs < 0) {
            return;
        }
        if (victim == 0) {
            strike();
            nextNs = nowNs + (kind.equals("restart") ? 0 : 1 + random.nextLong(TROUBLE_NS));
        } else {
            end();
            nextNs = nowNs + QUIET_NS / 2 + random.nextLong(QUIET_NS);
        }
    }

    /** Injects the next fault. Half of the time it picks the leader, which matters most. */
    private void strike() {
        final Member leader = rig.leader();
        victim = leader != null && random.nextBoolean() ? leader.id()
                : 1 + random.nextInt(rig.members().size());
        kind = KINDS.get(strikes++ % KINDS.size());
        fault = kind.equals("partition") ? CUTS.get(random.nextInt(CUTS.size())) : Fault.CRASH;
        lostBefore = rig.lostMessages();
        rig.strike(victim, fault);
    }

    /** Ends the fault, and counts it if it had an effect. */
    void end() {
        if (victim != 0) {
            rig.mend(victim, fault);
            struck.merge(kind, fault.endsProcess() || rig.lostMessages() > lostBefore ? 1 : 0,
                    Integer::sum);
            victim = 0;
        }
    }

    /** How many faults of each kind had an effect. */
    Map<String, Integer> struck() {
        return struck;
    }
}
