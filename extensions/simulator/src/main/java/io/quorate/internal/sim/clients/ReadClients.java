package io.quorate.internal.sim.clients;

import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.cluster.SimulatedClientGroup;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.ProcessFaults;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.sim.Fault;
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
public final class ReadClients implements SimulatedClientGroup {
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
    private final ReplyChecker replies;
    private final ProcessFaults faults;
    private final SeededRandom random;
    private final long boundNs;
    private final Map<Long, Open> open = new HashMap<>();
    private final Deque<Answered> history = new ArrayDeque<>();
    private final Map<Integer, Long> seenLocally = new HashMap<>();      // by process
    private long newestSeen;
    private long number;

    public ReadClients(final SimulationContext sim, final ReplyChecker replies,
            final ProcessFaults faults, final SeededRandom random) {
        this.sim = sim;
        this.replies = replies;
        this.faults = faults;
        this.random = random;
        boundNs = (long) (sim.ingress.stalenessNs() * CLOCKS_DIFFER) + sim.cluster.electionNsMin();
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

    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private void read(final SimulatedNode node, final ReadLevel level) {
        final DirectBuffer query = faults.longAnswers.queryOr(NO_QUERY, ++number);
        final Outcome outcome = node.submitter(this).read(sim.plant.level(level), number,
                query, 0, query.capacity());
        if (outcome == Outcome.ACCEPTED) {
            open.put(number, new Open(level, switch (level) {
                case LINEARIZABLE, LEASE -> Math.max(replies.newestAnswered(), newestSeen);
                case BOUNDED -> answeredBefore(sim.time.nowNs() - boundNs);
                case LOCAL -> seenLocally.getOrDefault(node.processId(), 0L);
            }, query != NO_QUERY));
        }
    }

    private long answeredBefore(final long timeNs) {
        final long newest = replies.newestAnswered();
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

    @Override
    public void onAnswer(final SimulatedNode node, final Answer answer) {
        final Open read = open.remove(answer.correlationId());
        if (read.isAtLength && answer.outcome() == Outcome.REFUSED) {
            sim.struck(Fault.LONG_ANSWER, node);
        }
        if (answer.outcome() != Outcome.ANSWERED) {
            return;
        }
        if (read.isAtLength) {
            throw new RuleViolation("answers: node {} answered a query with a reply that exceeds"
                    + " the size limit", node.id());
        }
        final long seen = answer.index();
        if (seen < read.mustSee()) {
            throw new RuleViolation("I11 reads: a {} read at node {} saw entries up to {}, but must"
                    + " see the entry at {}", read.level(), node.id(), seen, read.mustSee());
        }
        if (read.level() == ReadLevel.LOCAL) {
            seenLocally.merge(node.processId(), seen, Math::max);
        } else if (read.level() != ReadLevel.BOUNDED) {
            newestSeen = Math.max(newestSeen, seen);
        }
    }
}
