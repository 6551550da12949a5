package io.quorate.internal.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Runs the members of a cluster rarely and at irregular times, as on an overloaded host, and
 * delivers only some of the waiting messages each time.
 */
final class SlowHost {
    private final TestCluster cluster;
    private final long lateNs;
    private final SplittableRandom random;
    private final List<List<Outbox.SentMessage>> unheard = new ArrayList<>();
    private final long[] runsAtNs;
    private final long[] ranAtNs;
    private long nowNs;

    /** Creates a host on which a member waits for up to {@code lateNs} between two cycles. */
    SlowHost(final TestCluster cluster, final long lateNs, final long seed) {
        this.cluster = cluster;
        this.lateNs = lateNs;
        random = new SplittableRandom(seed);
        runsAtNs = new long[cluster.members.size()];
        ranAtNs = new long[runsAtNs.length];
        for (int i = 0; i < runsAtNs.length; i++) {
            unheard.add(new ArrayList<>());
            runsAtNs[i] = random.nextLong(lateNs);
        }
    }

    void run(final long forNs) {
        nowNs += forNs;
        for (int i = 0; i < runsAtNs.length; i++) {
            if (runsAtNs[i] <= nowNs) {
                cycle(i);
            }
        }
    }

    private void cycle(final int i) {
        final TestMember member = cluster.members.get(i);
        final List<Outbox.SentMessage> letters = unheard.get(i);
        final List<Outbox.SentMessage> heard =
                letters.subList(0, random.nextInt(letters.size() + 1));
        heard.forEach(member::receive);
        heard.clear();
        member.cycle(nowNs - ranAtNs[i]);
        ranAtNs[i] = nowNs;
        runsAtNs[i] = nowNs + random.nextLong(lateNs);
        for (final Outbox.SentMessage letter : member.outbox.take()) {
            if (cluster.reaches(member.id, letter.to())) {
                unheard.get(letter.to() - 1).add(letter);
            }
        }
    }
}
