package io.quorate.sim.clients;

import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.sim.Fault;
import io.quorate.sim.checks.ReplyChecker;
import io.quorate.sim.cluster.PlantedBug;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Clients that read, at every level and from any member, and how far what they see must reach. A
 * linearizable read, by lease or not, sees all that was answered or read before it began; a bounded
 * one all that was answered longer ago than its bound; a local one never less than the one before.
 */
public final class ReadClients {
    private static final DirectBuffer NO_QUERY = new UnsafeBuffer(0, 0);
    private static final ReadLevel[] LEVELS = ReadLevel.values();
    private static final double CLOCKS_DIFFER = 1.05;    // by less, in their rates

    /** A read, and the entry that it must see. */
    private record Open(ReadLevel level, long mustSee, boolean isAtLength) {
    }

    /** What was the newest answered entry from then on. */
    private record Answered(long sinceNs, long index) {
    }

    private final SimulationContext sim;
    private final SeededRandom random;
    private final ReplyChecker answers;
    private final PlantedBug plant;
    private final long boundNs;
    private final Map<Long, Open> open = new HashMap<>();
    private final Deque<Answered> history = new ArrayDeque<>();
    private final long[] seenLocally;                    // by id, in this life
    private final int[] lives;
    private long newestSeen;
    private long number;
    private long checked;

    public ReadClients(final SimulationContext sim, final SeededRandom random,
            final ReplyChecker answers, final PlantedBug plant) {
        this.sim = sim;
        this.plant = plant;
        this.random = random;
        this.answers = answers;
        final RunParameters.Cluster cluster = sim.cluster;
        boundNs = (long) (stalenessNs(cluster) * CLOCKS_DIFFER) + cluster.electionNsMin();
        seenLocally = new long[cluster.nodes() + 1];
        lives = new int[cluster.nodes() + 1];
    }

    /** Returns how stale a bounded read may be in a simulation: the longest election timeout. */
    public static long stalenessNs(final RunParameters.Cluster cluster) {
        return cluster.electionNsMax();
    }

    public void begin() {
        sim.repeat(random, sim.conditions.load().meanNs(), this::come);
    }

    private void come() {
        final SimulatedNode node = sim.anyNode(random);
        if (node.isUp()) {
            for (int i = random.below(4); i >= 0; i--) {
                read(node, LEVELS[random.below(LEVELS.length)]);
            }
            node.wakeSoon();
        }
    }

    private void read(final SimulatedNode node, final ReadLevel level) {
        final DirectBuffer query = sim.longAnswers.queryOr(NO_QUERY, ++number);
        final Outcome outcome = node.submitters().reads().read(plant.level(level), number,
                query, 0, query.capacity());
        if (outcome == Outcome.ACCEPTED) {
            open.put(number, new Open(level, switch (level) {
                case LINEARIZABLE, LEASE -> Math.max(answers.newestAnswered(), newestSeen);
                case BOUNDED -> answeredBefore(sim.time.nowNs() - boundNs);
                case LOCAL -> seenLocally(node);
            }, query != NO_QUERY));
        }
    }

    private long answeredBefore(final long timeNs) {
        final long newest = answers.newestAnswered();
        if (history.isEmpty() || history.getLast().index() < newest) {
            history.add(new Answered(sim.time.nowNs(), newest));
        }
        long index = 0;
        for (final Answered answered : history) {
            index = answered.sinceNs() <= timeNs ? answered.index() : index;
        }
        while (history.size() > 1 && history.getFirst().sinceNs() < timeNs - boundNs) {
            history.removeFirst();
        }
        return index;
    }

    private long seenLocally(final SimulatedNode node) {
        if (lives[node.id()] != node.lives()) {
            lives[node.id()] = node.lives();
            seenLocally[node.id()] = 0;
        }
        return seenLocally[node.id()];
    }

    public AnswerHandler of(final SimulatedNode node) {
        return answer -> onAnswer(node, answer);
    }

    private void onAnswer(final SimulatedNode node, final Answer answer) {
        final Open read = open.remove(answer.correlationId());
        if (read.isAtLength && answer.outcome() == Outcome.REFUSED) {
            sim.struck(Fault.LONG_ANSWER, node);
        }
        if (answer.outcome() != Outcome.ANSWERED) {
            return;
        }
        if (read.isAtLength) {
            sim.checks.fail("answers: a query was answered by node {} at more length than an "
                    + "answer may have", node.id());
        }
        final long seen = answer.index();
        if (seen < read.mustSee()) {
            sim.checks.fail("I11 reads: a {} read at node {} saw entries up to {}, and must see "
                    + "the one at {}", read.level(), node.id(), seen, read.mustSee());
        }
        if (read.level() == ReadLevel.LOCAL) {
            seenLocally[node.id()] = Math.max(seenLocally(node), seen);
        } else if (read.level() != ReadLevel.BOUNDED) {
            newestSeen = Math.max(newestSeen, seen);
        }
        checked++;
    }

    /** Returns how many reads were answered and checked. */
    public long checked() {
        return checked;
    }
}
