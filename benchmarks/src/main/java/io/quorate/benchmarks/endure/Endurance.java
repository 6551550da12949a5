package io.quorate.benchmarks.endure;

import io.quorate.benchmarks.endure.CheckedLoad.Figures;
import io.quorate.benchmarks.endure.WriteLedger.Kind;
import io.quorate.benchmarks.endure.WriteLedger.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Injects one fault after another into a cluster of processes while clients write. The next fault
 * comes when the member has caught up with the leader. The seed decides the faults and the writes.
 */
public final class Endurance {
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(2);     // between strikes at most
    private static final int TOLD_PROBLEMS = 5;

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
    }

    private final Plan plan;
    private final Consumer<String> out;
    private final Random random;
    private final ArrayDeque<MemberFault> next = new ArrayDeque<>();
    private final Map<MemberFault, Integer> struck = new EnumMap<>(MemberFault.class);
    private final Map<MemberFault, Long> longestNs = new EnumMap<>(MemberFault.class);
    private final List<Problem> problems = new ArrayList<>();
    private final long beganNs = System.nanoTime();
    private volatile String doing = "the cluster starts";    // for the clients' thread to tell
    private EnduranceCluster cluster;
    private CheckedLoad load;
    private Figures figures = new Figures(0, 0, 0, List.of());

    /** A run that prints its lines there, from two threads. */
    public Endurance(final Plan plan, final Consumer<String> out) {
        this.plan = plan;
        this.out = out;
        random = new Random(plan.seed);
        for (final MemberFault strike : MemberFault.values()) {
            struck.put(strike, 0);
            longestNs.put(strike, 0L);
        }
    }

    /**
     * Runs the faults and prints a table of the results.
     *
     * @return whether each member came back, and nothing was lost or executed twice
     */
    public boolean run() {
        String cause = null;
        out.accept(doing);
        try (EnduranceCluster members = new EnduranceCluster(plan)) {
            cluster = members;
            for (int id = 1; id <= EnduranceCluster.SIZE; id++) {
                cluster.awaitCaughtUp(id);
            }
            try (CheckedLoad clients =
                    new CheckedLoad(cluster::connect, plan.seed, this::tellProgress)) {
                load = clients;
                strikeAll();
                doing = "the last answers come, and every key is read";
                problems.clear();
                problems.addAll(load.finish());
            } finally {
                figures = load == null ? figures : load.figures();
            }
        } catch (final IllegalStateException e) {
            cause = doing + ": " + e.getMessage() + (e.getCause() == null ? ""
                    : ", because of " + e.getCause());
            problems.clear();
            problems.addAll(figures.problems());
        }
        printTable(cause == null ? "" : " by the answers alone; not all keys were read");
        problems.stream().limit(TOLD_PROBLEMS).forEach(problem ->
                out.accept(problem.kind() + ": " + problem.text()));
        if (cause != null) {
            out.accept("FAILED: " + cause);
        }
        return cause == null && problems.isEmpty();
    }

    private void strikeAll() {
        doing = "clients begin";
        awaitWrites();
        final long endNs = System.nanoTime() + plan.length.toNanos();
        for (int i = 0; i < plan.strikes && System.nanoTime() - endNs < 0 && problems.isEmpty();
                i++) {
            strike();
            doing = "all members run";
            final long calmNs = System.nanoTime() + (long) (random.nextDouble() * CALM_NS);
            cluster.await("the calm between strikes ends", () -> System.nanoTime() - calmNs >= 0);
            problems.addAll(load.figures().problems());
        }
    }

    private void strike() {
        final MemberFault strike = nextStrike();
        final int id = anyMember(strike);
        doing = strike.label() + " of member " + id
                + (cluster.leader() == id ? ", the leader" : "");
        cluster.kill(id);
        final long backNs;
        switch (strike) {
            case KILL -> {
                if (random.nextBoolean() || !cluster.hasCopy(id)) {
                    cluster.copy(id);
                }
                backNs = System.nanoTime();
                cluster.start(id);
            }
            case REPLACED_DISK -> {
                awaitWrites();
                backNs = System.nanoTime();
                cluster.replaceDisk(id);
            }
            case RESTORED_COPY -> {
                awaitWrites();                           // the others hold all that is acknowledged
                cluster.restore(id);
                backNs = System.nanoTime();
                cluster.start(id);
            }
            default -> throw new IllegalStateException("no such strike: " + strike);
        }
        cluster.awaitCaughtUp(id);
        awaitWrites();
        struck.merge(strike, 1, Integer::sum);
        longestNs.merge(strike, System.nanoTime() - backNs, Math::max);
    }

    /**
     * The next kind of fault: each kind once in a round. The first round begins with a kill, which
     * makes a copy of a directory.
     */
    private MemberFault nextStrike() {
        if (next.isEmpty()) {
            final List<MemberFault> round = new ArrayList<>(List.of(MemberFault.values()));
            Collections.shuffle(round, random);
            next.addAll(round);
        }
        if (next.peek() == MemberFault.RESTORED_COPY && withCopy().isEmpty()
                || struck.values().stream().allMatch(count -> count == 0)) {
            next.remove(MemberFault.KILL);
            return MemberFault.KILL;
        }
        return next.remove();
    }

    private List<Integer> withCopy() {
        return IntStream.rangeClosed(1, EnduranceCluster.SIZE).filter(cluster::hasCopy).boxed()
                .toList();
    }

    /** The member to hit: the leader half of the time, unless the fault decides. */
    private int anyMember(final MemberFault strike) {
        if (strike == MemberFault.RESTORED_COPY) {
            final List<Integer> choice = withCopy();
            return choice.get(random.nextInt(choice.size()));
        }
        final int any = 1 + random.nextInt(EnduranceCluster.SIZE);
        final int leader = cluster.leader();
        return random.nextInt(4) == 0 && leader != 0 ? leader : any;
    }

    /** Waits until a command that is submitted after this call is acknowledged. */
    private void awaitWrites() {
        final long enough = load.figures().acknowledged() + CheckedLoad.allUnderWay();
        cluster.await("clients are answered", () -> load.figures().acknowledged() >= enough);
    }

    // ---- what is told --------------------------------------------------------------------------

    private void tellProgress() {
        final Figures now = load == null ? figures : load.figures();
        out.accept(String.format(Locale.ROOT, "%4d s  %d acknowledged, %d in doubt; %s",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs), now.acknowledged(),
                now.inDoubt(), doing));
    }

    private void printTable(final String limit) {
        out.accept("");
        out.accept(String.format(Locale.ROOT, "%-14s  %7s  %s", "strike", "strikes",
                "longest catch-up"));
        for (final MemberFault strike : MemberFault.values()) {
            out.accept(String.format(Locale.ROOT, "%-14s  %7d  %s", strike.label(),
                    struck.get(strike), seconds(longestNs.get(strike))));
        }
        out.accept("");
        row("longest time without a leader that answers", seconds(figures.longestGapNs()));
        row("acknowledged", figures.acknowledged());
        row("in doubt", figures.inDoubt());
        row("lost", count(Kind.LOST) + limit);
        row("executed twice", count(Kind.DOUBLED) + limit);
    }

    private void row(final String what, final Object value) {
        out.accept(String.format(Locale.ROOT, "%-42s  %s", what, value));
    }

    private long count(final Kind kind) {
        return problems.stream().filter(problem -> problem.kind() == kind).count();
    }

    private static String seconds(final long ns) {
        return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
    }
}
