package io.quorate.benchmarks.history;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.IngressConfig;
import io.quorate.port.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Runs clients against a real cluster whose members crash, restart and are cut off, and records the
 * history. The cluster has three members with a thread each, Aeron over UDP and logs of Chronicle
 * Queue.
 */
public final class HistoryRun {
    /** The number of clients. */
    public static final int CLIENTS = 8;
    private static final int MEMBERS = 3;
    private static final int MAX_ENTRIES = 64;
    private static final int ENTRY_BYTES = 64;
    private static final long TELL_NS = 5_000_000_000L;

    private final HistoryWorkload workload;
    private final boolean isFaulty;
    private final long seed;
    private Map<String, Integer> struck = Map.of();

    /** A run of that many operations, with or without faults. */
    public HistoryRun(final int operations, final boolean isFaulty, final long seed) {
        workload = new HistoryWorkload(operations);
        this.isFaulty = isFaulty;
        this.seed = seed;
    }

    /** Runs the clients, reports the progress, and returns the history. */
    public List<HistoryLine> run(final Consumer<String> progress) {
        final RigConfig config = RigConfig.of(Map.of("nodes", Integer.toString(MEMBERS),
                "heartbeatMs", "20", "electionTimeoutMinMs", "150", "electionTimeoutMaxMs", "300",
                "threading", "thread-per-node", "payload", "256"));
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
                progress.accept(String.format(Locale.ROOT, "%,d operations, faults struck: %s",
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
}
