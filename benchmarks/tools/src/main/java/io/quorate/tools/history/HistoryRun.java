package io.quorate.tools.history;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.IngressConfig;
import io.quorate.port.StateMachine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs clients against a real cluster whose members crash, restart and are cut off, and records the
 * history. The cluster has three members with a thread each, and logs of Chronicle Queue.
 */
final class HistoryRun {
    /** The number of clients. */
    public static final int CLIENTS = 8;
    private static final int MEMBERS = 3;
    private static final int MAX_ENTRIES = 64;
    private static final int ENTRY_BYTES = 64;
    private static final long TELL_NS = 5_000_000_000L;

    private final HistoryWorkload workload;
    private final boolean isFaulty;
    private final long seed;
    private final String transport;
    private Map<String, Integer> struck = Map.of();

    /** A run of that many operations, with or without faults, over that transport. */
    HistoryRun(final int operations, final boolean isFaulty, final long seed,
            final String transport) {
        this.transport = transport;
        workload = new HistoryWorkload(operations);
        this.isFaulty = isFaulty;
        this.seed = seed;
    }

    /** Runs the clients, reports the progress, and returns the history. */
    public List<HistoryLine> run(final Consumer<String> progress) {
        final RigConfig config = RigConfig.of(Map.of("nodes", Integer.toString(MEMBERS),
                "heartbeat", "20ms", "election-timeout", "150ms..300ms",
                "threading", "thread-per-node", "payload", "256", "transport", transport));
        try (ClusterRig rig = ClusterRig.launch(config, customizer())) {
            rig.awaitLeader();
            work(rig, progress);
            rig.awaitLeader();
        }
        return workload.lines();
    }

    private static RigCustomizer customizer() {
        return new RigCustomizer() {
            @Override
            public boolean hasFaults() {
                return true;
            }

            @Override
            public StateMachine machine(final int member, final StateMachine usual) {
                return new KeyValueMachine(MAX_ENTRIES, ENTRY_BYTES);
            }

            @Override
            public IngressConfig ingress(final IngressConfig usual) {
                return IngressConfig.of(usual.maxCommandLength(), ENTRY_BYTES);
            }

            @Override
            public boolean keepsLog() {
                return true;
            }
        };
    }

    private void work(final ClusterRig rig, final Consumer<String> progress) {
        final SplittableRandom seeds = new SplittableRandom(seed);
        final List<HistoryClient> clients = new ArrayList<>();
        for (int number = 0; number < CLIENTS; number++) {
            clients.add(new HistoryClient(number, rig, workload, seeds.nextLong()));
        }
        final CyclingFaultInjector faults = new CyclingFaultInjector(rig, seeds.nextLong());
        long tellNs = System.nanoTime() + TELL_NS;
        while (!workload.isDone()) {
            final long nowNs = System.nanoTime();
            rig.turn();
            int work = 0;
            for (final HistoryClient client : clients) {
                work += client.turn(nowNs);
            }
            if (isFaulty) {
                faults.turn(nowNs);
            }
            if (nowNs - tellNs >= 0) {
                progress.accept(String.format(Locale.ROOT, "%,d operations, faults injected: %s",
                        workload.done(), faults.struck()));
                tellNs = nowNs + TELL_NS;
            }
            rig.idle(work);
        }
        faults.end();
        struck = faults.struck();
    }

    /** How many faults of each kind had an effect. */
    public Map<String, Integer> struck() {
        return struck;
    }

    /**
     * Injects one fault after another, with quiet times between. In turn a member crashes and stays
     * away for a while, crashes and restarts at once, and is cut off in one or both directions.
     */
    private static final class CyclingFaultInjector {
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
                end();                              // a restart may take longer than a quiet time
                nextNs = rig.nowNs() + QUIET_NS / 2 + random.nextLong(QUIET_NS);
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
}
