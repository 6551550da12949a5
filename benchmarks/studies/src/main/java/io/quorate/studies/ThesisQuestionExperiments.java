package io.quorate.studies;

import static io.quorate.benchmarks.virtual.VirtualClusterSettings.Wire;

import io.quorate.benchmarks.virtual.ElectionStatistics;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.results.stats.FigureFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Answers what the Raft thesis leaves open, in virtual time: a table for each question, and what it
 * says in a sentence. Virtual time knows of wires and timeouts; processors, disks and bandwidth
 * cost nothing in it.
 */
public final class ThesisQuestionExperiments {
    private static final int NODES = 5;
    private static final int MIN_MS = 150;
    private static final int MAX_MS = 300;
    private static final double POINTS = 100;
    private static final int CLIENTS_MAX = 300;       // each of which takes many turns
    private static final int CHANGES_MAX = 300;
    private static final int RETURNS_MAX = 100;

    private final int elections;
    private final Wire lan = Wire.of(0.1);
    private final VirtualClusterSettings calm = VirtualClusterSettings.of(NODES, MIN_MS, MAX_MS,
            lan);
    private final List<PaperReproductions.Row> rows = new ArrayList<>();
    private final PaperReproductions papers;

    /**
     * What was found.
     *
     * @param rows    one for each setting
     * @param reading what they say, in a sentence
     */
    public record Reply(List<PaperReproductions.Row> rows, String reading) {
    }

    /** Answers from so many elections for each setting; of what takes longer, from fewer. */
    public ThesisQuestionExperiments(final int elections) {
        this.elections = elections;
        papers = new PaperReproductions(elections, rows::add);
    }

    /** Answers one question. */
    public Reply reply(final ThesisQuestion question) {
        rows.clear();
        final String reading = switch (question) {
            case CLIENTS -> clients();
            case FIRST_COMMIT -> firstCommit();
            case FOLLOWER_FAILURE -> followerFailure();
            case RECONFIGURATION -> reconfiguration();
            case COMPACTION -> compaction();
            case RESTART -> restart();
            case INITIAL_TERMS -> initialTerms();
            case ASYMMETRIC_LATENCY -> vary("5 ms one way, %s times that from odd-numbered members",
                    times -> Wire.of(5).uneven(times), 1, 4, 10);
            case LOSS -> vary("%s %% of all messages lost", share -> lan.losing(share / POINTS),
                    0, 5, 20, 40);
            case CLOCK_DRIFT -> vary("slowest and fastest clock off by %s %%",
                    share -> lan.drifting(share / POINTS), 0, 1, 10, 30);
        };
        return new Reply(List.copyOf(rows), reading);
    }

    // ---- 10.4 -----------------------------------------------------------------------------------

    private String clients() {
        final ElectionStatistics hasty = found(20);
        found(150);
        final ElectionStatistics patient = found(1000);
        newcomer("a new client, forwarded to the leader", true);
        final ElectionStatistics told = newcomer("a new client, redirected to the leader", false);
        return sentence("After the leader crashes, 90 %% of clients get an answer within %s ms of"
                + " the new leader's election if their response timeout is 20 ms, and within %s ms"
                + " if it is 1 s, because the members announce the new leader to them. A new"
                + " client, which has to open a session first, gets an answer in %s ms.",
                hasty.p90(), patient.p90(), told.median());
    }

    private ElectionStatistics found(final int silenceMs) {
        final LeaderDiscoverySimulation clients =
                new LeaderDiscoverySimulation(calm, VirtualClusterSettings.nanos(silenceMs), true);
        return times("after a crash, retrying after " + silenceMs + " ms", CLIENTS_MAX,
                clients::afterCrash);
    }

    private ElectionStatistics newcomer(final String name, final boolean isForwarding) {
        final LeaderDiscoverySimulation clients =
                new LeaderDiscoverySimulation(calm, VirtualClusterSettings.nanos(1000),
                        isForwarding);
        return times(name, CLIENTS_MAX, clients::newcomer);
    }

    private String firstCommit() {
        final ElectionStatistics near = commit("one-way delay 0.1 ms", calm);
        final ElectionStatistics far = commit("one-way delay 5 ms",
                VirtualClusterSettings.of(NODES, MIN_MS, MAX_MS, Wire.of(5)));
        return sentence("The first entry of a term is committed %s ms after another member hears"
                + " from the new leader if the one-way delay is 0.1 ms, and after %s ms if it is 5"
                + " ms. The entry travels with the leader's first message, so it waits only for the"
                + " reply.",
                near.median(), far.median());
    }

    private ElectionStatistics commit(final String name, final VirtualClusterSettings settings) {
        final List<VirtualElectionResult> trials = VirtualElectionRunner.run(settings, elections)
                .stream()
                .map(trial -> new VirtualElectionResult(trial.establishNs(), 0, 0, 0, 0,
                        trial.rounds(), 0))
                .toList();
        return told("once the leader is heard, " + name, ElectionStatistics.of(trials));
    }

    private String followerFailure() {
        final ElectionStatistics none = papers.row("all others are up", calm);
        final ElectionStatistics one = papers.row("one more is down", calm.dead(1));
        return sentence("With one of the four followers down as well, an election takes %s ms"
                + " instead of %s ms. Fewer members draw a random timeout, so the shortest one is"
                + " longer.",
                one.median(), none.median());
    }

    private String reconfiguration() {
        change(MembershipChangeSimulation.Replaced.A_FOLLOWER, "a follower replaced");
        final ElectionStatistics leader = change(MembershipChangeSimulation.Replaced.THE_LEADER,
                "the leader replaced");
        final ElectionStatistics all = change(MembershipChangeSimulation.Replaced.ALL,
                "all five replaced");
        return sentence("Commits continue during the change. With a command every 0.25 ms, the"
                + " longest gap between commits is %s ms when the leader is replaced, and %s ms"
                + " when all members are. No member waits for an election timeout, because"
                + " leadership is transferred.",
                leader.median(), all.median());
    }

    /**
     * Adds rows for the duration of a membership change and for its widest gap between commits;
     * returns the gap's statistics.
     */
    private ElectionStatistics change(final MembershipChangeSimulation.Replaced replaced,
            final String name) {
        final MembershipChangeSimulation changes = new MembershipChangeSimulation(calm);
        final int n = Math.min(elections, CHANGES_MAX);
        final double[] changeMs = new double[n];
        final double[] gapMs = new double[n];
        for (int i = 0; i < n; i++) {
            changes.next(replaced);
            changeMs[i] = changes.changeNs() / 1e6;
            gapMs[i] = changes.gapNs() / 1e6;
        }
        told(name + ": until the change is committed", ElectionStatistics.ofTimes(changeMs));
        return told(name + ": longest gap between commits", ElectionStatistics.ofTimes(gapMs));
    }

    private String compaction() {
        returns("1,000 entries, from the log", 1000, 0);
        final ElectionStatistics log = returns("10,000 entries, from the log", 10_000, 0);
        final ElectionStatistics snapshot = returns("10,000 entries, from a snapshot of 4 MiB",
                10_000, 4 << 20);
        final ElectionStatistics fast = times("the same, heartbeats of 10 ms instead of "
                + MIN_MS / 2, RETURNS_MAX, returning(calm.heartbeatMs(10), 10_000, 4 << 20));
        return sentence("A member that is 10,000 entries behind catches up in %s ms from the"
                + " leader's log, and in %s ms from a snapshot of 4 MiB, or in %s ms with"
                + " heartbeats of 10 ms. Virtual time ignores disks and bandwidth; use --real to"
                + " include them.",
                log.median(), snapshot.median(), fast.median());
    }

    private ElectionStatistics returns(final String name, final int commands,
            final int stateBytes) {
        return times(name, RETURNS_MAX, returning(calm, commands, stateBytes));
    }

    private static LongSupplier returning(final VirtualClusterSettings settings, final int commands,
            final int stateBytes) {
        final FollowerCatchUpSimulation returns = new FollowerCatchUpSimulation(settings,
                stateBytes);
        return () -> returns.next(commands, stateBytes > 0);
    }

    private String restart() {
        final ElectionStatistics all = restarted("all members at once", 0);
        return sentence("A stopped cluster has a leader again %s ms after all its members are"
                + " back, with a p99 of %s ms. That is the shortest of five election timeouts,"
                + " counted from the start.", all.median(), all.p99());
    }

    // ---- 9.7 ------------------------------------------------------------------------------------

    private String initialTerms() {
        final ElectionStatistics equal = restarted("all in the same term", 0);
        final ElectionStatistics near = restarted("terms up to 10 apart", 10);
        final ElectionStatistics apart = restarted("terms up to 1,000 apart", 1000);
        return sentence("Members whose terms are up to 10 apart elect a leader in %s ms, compared"
                + " with %s ms for equal terms. With terms up to 1,000 apart it takes %s ms, and %s"
                + " %% of elections finish one term after the highest initial term.", near.median(),
                equal.median(), apart.median(), POINTS * apart.firstRound());
    }

    private ElectionStatistics restarted(final String name, final int apart) {
        final VirtualElectionRunner all = new VirtualElectionRunner(calm);
        final List<VirtualElectionResult> trials = new ArrayList<>();
        for (int i = 0; i < elections; i++) {
            trials.add(all.restartAll(apart));
        }
        return told(name, ElectionStatistics.of(trials));
    }

    private String vary(final String name, final IntFunction<Wire> wire, final int... values) {
        final List<ElectionStatistics> found = new ArrayList<>();
        for (final int value : values) {
            found.add(papers.row(String.format(Locale.ROOT, name, value),
                    VirtualClusterSettings.of(NODES, MIN_MS, MAX_MS, wire.apply(value))));
        }
        final ElectionStatistics first = found.get(0);
        final ElectionStatistics last = found.getLast();
        return sentence("From the first row to the last, the median goes from %s to %s"
                + " ms, the p99 from %s to %s ms, and the share of elections that finish in one"
                + " round from %s to %s %%.",
                first.median(), last.median(), first.p99(), last.p99(),
                POINTS * first.firstRound(), POINTS * last.firstRound());
    }

    private ElectionStatistics times(final String name, final int most, final LongSupplier nanos) {
        final double[] ms = new double[Math.min(elections, most)];
        for (int i = 0; i < ms.length; i++) {
            ms[i] = nanos.getAsLong() / 1e6;
        }
        return told(name, ElectionStatistics.ofTimes(ms));
    }

    private ElectionStatistics told(final String name, final ElectionStatistics sample) {
        rows.add(new PaperReproductions.Row(name, sample, Double.NaN));
        return sample;
    }

    private static String sentence(final String pattern, final double... figures) {
        final Object[] words = new Object[figures.length];
        for (int i = 0; i < words.length; i++) {
            words[i] = figures[i] == Math.rint(figures[i]) ? Long.toString((long) figures[i])
                    : FigureFormat.of(figures[i]);
        }
        return String.format(Locale.ROOT, pattern, words);
    }
}
