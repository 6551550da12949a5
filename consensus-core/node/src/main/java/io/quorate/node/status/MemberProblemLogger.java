package io.quorate.node.status;

import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.wire.MemberProblem;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Logs what is wrong with a member once it has been so for a second: at the leader for each member,
 * and at a member that has lost its disk for itself. A lost disk needs an operator, so that warning
 * is repeated. What turns the cluster yellow is left to {@link CounterChangeLogger}.
 */
final class MemberProblemLogger {
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(10);

    private static final class Watched {
        private MemberProblem trouble = MemberProblem.NONE;
        private boolean isDue;
        private long dueNs;
    }

    private final int self;
    private final Raft raft;
    private final LazyLogSink log;
    private final Int2ObjectHashMap<Watched> watched = new Int2ObjectHashMap<>();
    private long stalledTerm;
    private boolean wasTroubled;         // at the report before

    MemberProblemLogger(final int self, final Raft raft, final LazyLogSink log) {
        this.self = self;
        this.raft = raft;
        this.log = log;
    }

    /** Logs the members' problems that have lasted long enough to report. */
    void report(final long nowNs) {
        if (raft.stall().term() != stalledTerm) {
            stalledTerm = raft.stall().term();
            log.log(Level.WARNING, "has given up leading term ", stalledTerm,
                    ", as a majority answered its heartbeats but received none of its entries. ",
                    ExplanationBuilder.LONG_DATAGRAMS);
        }
        wasTroubled = !watched.isEmpty();
        final boolean isDisplaced = raft.troubles().of(self) == MemberProblem.DISPLACED;
        watch(self, isDisplaced ? MemberProblem.DISPLACED : MemberProblem.NONE, nowNs);
        final List<Configuration.Member> members = raft.configuration().members();
        for (int i = 0; i < members.size(); i++) {           // an iterator would be allocated
            final int id = members.get(i).id();
            if (id != self) {
                watch(id, raft.role() == Role.LEADER ? raft.troubles().of(id) : MemberProblem.NONE,
                        nowNs);
            }
        }
    }

    private void watch(final int id, final MemberProblem trouble, final long nowNs) {
        if (trouble == MemberProblem.NONE) {
            watched.remove(id);
            return;
        }
        final Watched member = watched.computeIfAbsent(id, any -> new Watched());
        if (member.trouble != trouble) {
            member.trouble = trouble;
            member.isDue = wasTroubled || trouble == MemberProblem.DISPLACED
                    || trouble == MemberProblem.STARVED;
            member.dueNs = nowNs + DELAY_NS;
        } else if (member.isDue && nowNs - member.dueNs >= 0) {
            member.isDue = trouble == MemberProblem.DISPLACED;
            member.dueNs = nowNs + REPEAT_NS;
            log.log(Level.WARNING, id == self ? "" : "sees that member " + id + " ",
                    ExplanationBuilder.describeProblem(id, trouble));
        }
    }
}
