package io.quorate.tools.endure;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeCounter;
import io.quorate.tools.endure.WriteLedger.Kind;
import io.quorate.tools.endure.WriteLedger.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Injects one fault after another into a cluster of processes while clients write. The next fault
 * comes when the member has caught up with the leader. The seed decides the faults and the writes.
 */
final class EnduranceRun {
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(2);     // between strikes at most
    private static final long PROGRESS_SECONDS = 5;
    private static final int TOLD_PROBLEMS = 5;
    private static final int SIZE = 3;
    /** The faults of a round. */
    static final List<Fault> FAULTS =
            List.of(Fault.KILL9, Fault.REPLACED_DISK, Fault.RESTORED_COPY);

    /**
     * The settings of a run.
     *
     * @param length          no strike begins later
     * @param strikes         there are no more than these
     * @param seed            decides the strikes and the writes
     * @param storage         of the members, as in their files
     * @param electionTimeout of the members, as in their files
     * @param recovery        how long each step of a member's recovery may take
     * @param directory       of the members' files and logs; it is there, and empty
     */
    public record Plan(Duration length, int strikes, long seed, String storage,
            String electionTimeout, Duration recovery, Path directory) {
        /**
         * Returns the cluster's plan. Logs are short, so that snapshots are taken and sent all the
         * time.
         */
        ProcessClusterPlan processes() {
            return ProcessClusterPlan.ofExamples(SIZE).in(directory).timeout(recovery)
                    .set("durability", "page-cache")
                    .set("heartbeat", "100ms").set("election-timeout", electionTimeout)
                    .set("storage", storage).set("max-command", "4KiB").set("segment", "256KiB")
                    .set("snapshot.entries", "5000").set("snapshot.keep", "1000");
        }
    }

    private final Plan plan;
    private final Consumer<String> out;
    private final Random random;
    private final ArrayDeque<Fault> next = new ArrayDeque<>();
    private final Map<Fault, LongSummaryStatistics> catchUpsNs = new EnumMap<>(Fault.class);
    private final VerifyingWriteLoad load = new VerifyingWriteLoad();
    private final long beganNs = System.nanoTime();
    private volatile String doing = "starting the cluster";
    private ProcessCluster cluster;

    /** A run that prints its lines there, from two threads. */
    EnduranceRun(final Plan plan, final Consumer<String> out) {
        this.plan = plan;
        this.out = out;
        random = new Random(plan.seed);
        FAULTS.forEach(fault -> catchUpsNs.put(fault, new LongSummaryStatistics()));
    }

    /**
     * Runs the faults and prints a table of the results.
     *
     * @return whether each member came back, and nothing was lost or executed twice
     */
    public boolean run() {
        String cause = null;
        out.accept(doing);
        final ScheduledExecutorService progress = Executors.newSingleThreadScheduledExecutor();
        var _ = progress.scheduleAtFixedRate(this::tellProgress, PROGRESS_SECONDS,
                PROGRESS_SECONDS, TimeUnit.SECONDS);
        try (ProcessCluster members = new ProcessCluster(plan.processes()); load) {
            cluster = members;
            IntStream.rangeClosed(1, SIZE).forEach(this::awaitCaughtUp);
            load.start(cluster, plan.seed);
            strikeAll();
            doing = "waiting for the last replies and reading back every key";
            load.finish();
        } catch (final IllegalStateException e) {
            cause = doing + ": " + e.getMessage() + (e.getCause() == null ? ""
                    : ", because of " + e.getCause());
        } finally {
            progress.shutdown();
        }
        final List<Problem> problems = load.problems();
        printTable(cause == null ? ""
                : " (judged only by the replies; not all keys were read back)");
        problems.stream().limit(TOLD_PROBLEMS).forEach(problem ->
                out.accept(problem.kind() + ": " + problem.text()));
        if (cause != null) {
            out.accept("FAILED: " + cause);
        }
        return cause == null && problems.isEmpty();
    }

    private void strikeAll() {
        doing = "starting the clients";
        awaitWrites();
        final long endNs = System.nanoTime() + plan.length.toNanos();
        for (int i = 0; i < plan.strikes && System.nanoTime() - endNs < 0
                && load.problems().isEmpty(); i++) {
            strike();
            doing = "all members are running";
            final long calmNs = System.nanoTime() + (long) (random.nextDouble() * CALM_NS);
            cluster.await("the pause between faults ends", () -> System.nanoTime() - calmNs >= 0);
        }
    }

    private void strike() {
        final Fault strike = nextStrike();
        final int id = anyMember(strike);
        doing = strike.label() + " of member " + id
                + (cluster.leaderId() == id ? ", the leader" : "");
        final MemberProcess member = cluster.member(id);
        cluster.strike(id, strike);
        member.awaitEnd();
        if (strike != Fault.KILL9) {
            awaitWrites();                               // the others hold all that is acknowledged
        } else if (random.nextBoolean() || !member.hasCopy()) {
            member.copyDisk();
        }
        final long backNs = System.nanoTime();
        cluster.mend(id, strike);
        awaitCaughtUp(id);
        awaitWrites();
        catchUpsNs.get(strike).accept(System.nanoTime() - backNs);
    }

    /**
     * Chooses the next fault from a shuffled list of all kinds. The very first fault is a kill,
     * which provides the directory copy that a later fault restores.
     */
    private Fault nextStrike() {
        if (next.isEmpty()) {
            final List<Fault> round = new ArrayList<>(FAULTS);
            Collections.shuffle(round, random);
            next.addAll(round);
        }
        if (next.peek() == Fault.RESTORED_COPY && withCopy().isEmpty()
                || catchUpsNs.get(Fault.KILL9).getCount() == 0) {
            next.remove(Fault.KILL9);
            return Fault.KILL9;
        }
        return next.remove();
    }

    private List<Integer> withCopy() {
        return IntStream.rangeClosed(1, SIZE).filter(id -> cluster.member(id).hasCopy()).boxed()
                .toList();
    }

    /** Chooses the member for a fault; for most kinds that is the leader half of the time. */
    private int anyMember(final Fault strike) {
        if (strike == Fault.RESTORED_COPY) {
            final List<Integer> choice = withCopy();
            return choice.get(random.nextInt(choice.size()));
        }
        final int any = 1 + random.nextInt(SIZE);
        final int leader = cluster.leaderId();
        return random.nextInt(4) == 0 && leader != 0 ? leader : any;
    }

    /**
     * Waits until a member has applied all that is committed now, and the leader reports it as
     * healthy.
     */
    @SuppressWarnings("EnumOrdinal")                     // as counters publish it
    private void awaitCaughtUp(final int id) {
        final long committed = cluster.awaitLeader().counter(NodeCounter.COMMIT_INDEX);
        cluster.await("member " + id + " catches up with the leader", () -> {
            final int leader = cluster.leaderId();
            return leader != 0 && cluster.runs(id)
                    && cluster.counter(id, NodeCounter.APPLIED_INDEX) >= Math.max(1, committed)
                    && cluster.counter(id, NodeCounter.LEADER) == leader
                    && cluster.counter(leader, NodeCounter.CLUSTER)
                            == ClusterHealth.GREEN.ordinal();
        });
    }

    /** Waits until a command that is submitted after this call is acknowledged. */
    private void awaitWrites() {
        final long enough = load.total(WriteLedger::acknowledged)
                + VerifyingWriteLoad.ALL_UNDER_WAY;
        cluster.await("the clients receive replies", () -> {
            load.checkFailure();
            return load.total(WriteLedger::acknowledged) >= enough;
        });
    }

    // ---- what is told --------------------------------------------------------------------------

    private void tellProgress() {
        out.accept(String.format(Locale.ROOT, "%4d s  %d acknowledged, %d in doubt; %s",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs),
                load.total(WriteLedger::acknowledged), load.total(WriteLedger::inDoubt), doing));
    }

    private void printTable(final String limit) {
        out.accept("");
        out.accept(String.format(Locale.ROOT, "%-14s  %7s  %s", "strike", "strikes",
                "longest catch-up"));
        catchUpsNs.forEach((fault, ns) -> out.accept(String.format(Locale.ROOT, "%-14s  %7d  %s",
                fault.label(), ns.getCount(), seconds(Math.max(0, ns.getMax())))));
        out.accept("");
        row("longest time without an acknowledged write", seconds(load.longestGapNs()));
        row("acknowledged", load.total(WriteLedger::acknowledged));
        row("in doubt", load.total(WriteLedger::inDoubt));
        row("lost", count(Kind.LOST) + limit);
        row("executed twice", count(Kind.DOUBLED) + limit);
    }

    private void row(final String what, final Object value) {
        out.accept(String.format(Locale.ROOT, "%-42s  %s", what, value));
    }

    private long count(final Kind kind) {
        return load.problems().stream().filter(problem -> problem.kind() == kind).count();
    }

    private static String seconds(final long ns) {
        return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
    }
}
