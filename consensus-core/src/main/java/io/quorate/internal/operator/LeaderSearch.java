package io.quorate.internal.operator;

import io.quorate.client.NoLeaderException;
import io.quorate.client.QuorateClient;
import io.quorate.node.ConfigException;
import io.quorate.node.MemberStatus;
import io.quorate.node.MembershipView;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.agrona.concurrent.NanoClock;

/**
 * Finds the leader of a group, whether the file names it or not. It asks all members of the file at
 * once, then those that their logs name. A member whose log names no members knows only its own
 * file, and is not believed.
 *
 * <p>An operator's file may be outdated. One client is not enough then, because it trusts the first
 * cluster that answers, and any process that answers at a member's address. The file means the
 * cluster that most of its addresses answer for, or else the only one that answers. Of that
 * cluster it means the newest history, so it waits for the silent ones unless none is missing.
 */
public final class LeaderSearch implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** If one turn takes longer, its thread was paused or busy, and could not hear an answer. */
    private static final long LONGEST_TURN_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** How long a leader is looked for if another member's answer will do. */
    private static final long BRIEF_NS = TimeUnit.SECONDS.toNanos(3);
    /**
     * How long the silent addresses may still name another cluster, after the first has named one.
     * The timeout does not shorten this, because it protects the other cluster.
     */
    private static final long STRAGGLERS_NS = TimeUnit.SECONDS.toNanos(1);
    /** Ends that wait even if the client of an address is stuck, and so has not listened. */
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(5);

    /** One address, and what was last said there. */
    private static final class Asked {
        private final Peer peer;
        private final QuorateClient client;              // null if the address cannot be used
        private RuntimeException unusable;
        private CompletableFuture<Void> call = CompletableFuture.completedFuture(null);
        private long nextCallNs;
        private long workedNs;                           // the client's last cycle that was seen
        private long listenedNs;                         // since the first answer from a log
        private volatile Answer arrived;                 // set by the client's thread
        /** Changes only between two decisions, so that each sees one set of answers. */
        private Answer answer;

        Asked(final Peer peer, final QuorateClient client) {
            this.peer = peer;
            this.client = client;
        }

        /** Adds the time in which the client ran. It does not while it starts a media driver. */
        void countListening() {
            if (client != null) {
                final long turnNs = client.calls().workedNs() - workedNs;
                workedNs += turnNs;
                listenedNs += turnNs > LONGEST_TURN_NS ? 0 : turnNs;
            }
        }

        boolean hasListenedLongEnough() {
            return client == null || listenedNs > STRAGGLERS_NS;
        }
    }

    /** The view is null if the member's log names no members. */
    private record Answer(MemberStatus status, MembershipView view) {
        /** The identity of the member's cluster; 0 if its log has none. */
        long cluster() {
            return view == null ? 0 : view.configuration().clusterIdentity();
        }

        /** Whether the member has a log, and that log names no other cluster. */
        boolean isOf(final long identity) {
            return view != null && (identity == 0 || cluster() == 0 || cluster() == identity);
        }
    }

    private final Function<Peer, QuorateClient> connect;
    private final Duration timeout;
    private final NanoClock clock;
    private final Runnable idle;
    private final Map<Peer, Asked> asked = new LinkedHashMap<>();
    private final List<Asked> inFile;
    private long cluster;                                // the identity that the file means, or 0
    private boolean wantsAll;
    private long lastTurnNs;                             // by the clock
    private long runningNs;                              // the time spent searching, without pauses

    /**
     * Connects to the listed members.
     *
     * @param connect makes a client that asks one member alone
     * @throws RuntimeException what {@code connect} throws, if no listed address can be used
     */
    public LeaderSearch(final List<Peer> listed, final Function<Peer, QuorateClient> connect,
            final Duration timeout) {
        this(listed, connect, timeout, System::nanoTime, () -> LockSupport.parkNanos(POLL_NS));
    }

    /** Calls {@code idle} while it waits, which must run the clients if no other thread does. */
    LeaderSearch(final List<Peer> listed, final Function<Peer, QuorateClient> connect,
            final Duration timeout, final NanoClock clock, final Runnable idle) {
        this.connect = connect;
        this.timeout = timeout;
        this.clock = clock;
        this.idle = idle;
        listed.forEach(this::add);
        inFile = List.copyOf(asked.values());
        if (inFile.stream().allMatch(member -> member.client == null)) {
            throw asked.get(listed.get(0)).unusable;
        }
    }

    private void add(final Peer peer) {
        if (asked.containsKey(peer)) {
            return;
        }
        try {
            asked.put(peer, new Asked(peer, connect.apply(peer)));
        } catch (final RuntimeException e) {
            asked.put(peer, new Asked(peer, null));
            asked.get(peer).unusable = e;
        }
    }

    /**
     * Finds the leader. Returns it and those that have answered with the same members, which
     * includes their storage, so a client that starts with them cannot reach another cluster.
     *
     * @throws NoLeaderException if no leader was found in time; the message says who was asked
     * @throws ConfigException   if the file leads to several clusters, and favours none
     */
    public List<Peer> leaderAndFollowers() {
        return agreeingWith(search(Long.MAX_VALUE));
    }

    /**
     * Returns the membership from the leader's log. If no leader is found soon, returns the newest
     * one among the answers.
     */
    public MembershipView newestView() {
        return search(Math.min(BRIEF_NS, timeout.toNanos() / 2));
    }

    private MembershipView search(final long leaderOnlyNs) {
        lastTurnNs = clock.nanoTime();
        final long beganNs = runningNs;
        long firstLogNs = beganNs;
        boolean hasLog = false;
        boolean isChoosing = false;
        while (isChoosing || runningNs - beganNs < timeout.toNanos()) {
            collectAnswers();
            if (!hasLog) {
                hasLog = inFile.stream()
                        .anyMatch(member -> member.answer != null && member.answer.view != null);
                firstLogNs = runningNs;
                inFile.forEach(member -> member.listenedNs = 0);
            }
            isChoosing = hasLog && !chooseCluster(runningNs - firstLogNs > STUCK_NS
                    || inFile.stream().allMatch(Asked::hasListenedLongEnough));
            final Optional<Answer> best = isChoosing ? Optional.empty() : best();
            if (best.isPresent() && (best.get().status.role() == Role.LEADER
                    || runningNs - beganNs > leaderOnlyNs)) {
                return best.get().view;
            }
        }
        throw noLeader();
    }

    private void collectAnswers() {
        asked.values().forEach(this::askAgain);
        idle.run();
        final long nowNs = clock.nanoTime();
        runningNs += Math.min(nowNs - lastTurnNs, LONGEST_TURN_NS);
        lastTurnNs = nowNs;
        inFile.forEach(Asked::countListening);
        asked.values().forEach(member -> member.answer = member.arrived);
        List.copyOf(asked.values()).forEach(this::followLog);
    }

    private NoLeaderException noLeader() {
        return new NoLeaderException("no leader was found"
                + " in time, and nothing was done; " + asked.values().stream()
                        .map(this::words).collect(Collectors.joining("; "))
                + ". A majority of the members must be running: see \"status\""
                + (asked.values().stream().anyMatch(member -> member.answer != null) ? ""
                        : ". If they are running, check their addresses and cluster.id; with"
                                + " security, check that they and this client list each other's"
                                + " keys"));
    }

    /** Decides which cluster the file means; returns false while a late answer may change that. */
    private boolean chooseCluster(final boolean isWaitOver) {
        final List<Answer> answers =
                inFile.stream().map(member -> member.answer).filter(Objects::nonNull).toList();
        final boolean isComplete = isWaitOver || (wantsAll ? asked.values() : inFile).stream()
                .allMatch(member -> member.client == null || member.answer != null);
        final Map<Long, Long> addresses = answers.stream().filter(answer -> answer.view != null)
                .collect(Collectors.groupingBy(Answer::cluster, Collectors.counting()));
        for (final Map.Entry<Long, Long> named : addresses.entrySet()) {
            if (2 * named.getValue() > inFile.size()) {
                cluster = named.getKey();
                return isComplete || !wantsAll && answers.stream().anyMatch(answer ->
                        answer.isOf(cluster) && isComplete(answer.view.configuration()));
            }
        }
        addresses.remove(0L);
        if (addresses.size() > 1 && isWaitOver) {
            throw severalClusters();
        }
        cluster = addresses.keySet().stream().findAny().orElse(0L);
        return addresses.size() <= 1 && isComplete;
    }

    private boolean isComplete(final Configuration members) {
        return members.isComplete()
                && inFile.stream().allMatch(listed -> members.member(listed.peer.id()) != null);
    }

    private ConfigException severalClusters() {
        final Map<Long, String> groups = inFile.stream()
                .filter(member -> member.answer != null && member.answer.cluster() != 0)
                .collect(Collectors.groupingBy(member -> member.answer.cluster(),
                        LinkedHashMap::new,
                        Collectors.mapping(LeaderSearch::name, Collectors.joining(" and "))));
        return new ConfigException("the file lists members of " + groups.size() + " clusters with"
                + " the same cluster.id, and nothing was done: one has "
                + String.join(", another has ", groups.values())
                + "; correct or remove the addresses that do not belong to your cluster");
    }

    private void followLog(final Asked member) {
        final Answer last = member.answer;
        if (last != null && last.view != null && (wantsAll || last.status.role() != Role.LEADER)) {
            last.view.configuration().members()
                    .forEach(named -> add(new Peer(named.id(), named.address())));
        }
    }

    private void askAgain(final Asked member) {
        if (member.client != null && member.call.isDone() && runningNs >= member.nextCallNs) {
            member.nextCallNs = runningNs + REPEAT_NS;
            member.call = member.client.status().thenCompose(status -> answer(member, status))
                    .thenAccept(answer -> member.arrived = answer);
        }
    }

    private static CompletableFuture<Answer> answer(final Asked member, final MemberStatus status) {
        return status.positions().configuration() == 0
                ? CompletableFuture.completedFuture(new Answer(status, null))
                : member.client.members().thenApply(view -> new Answer(status, view));
    }

    /**
     * The answer of the newest term's leader; without one, the answer with the newest
     * configuration.
     */
    private Optional<Answer> best() {
        return asked.values().stream().map(member -> member.answer)
                .filter(answer -> answer != null && counts(answer))
                .max(Comparator.<Answer>comparingLong(answer ->
                        answer.status.role() == Role.LEADER ? answer.status.term() : 0)
                        .thenComparingLong(answer -> answer.view.index()));
    }

    /** Whether an answer is of the file's cluster, and no other shows that it was left out. */
    private boolean counts(final Answer answer) {
        return answer.isOf(cluster) && asked.values().stream().map(member -> member.answer)
                .noneMatch(other -> other != null && other.isOf(cluster)
                        && other.view.configuration().overrules(answer.status.id(),
                                answer.view.configuration().recoveries()));
    }

    /** The members that have answered with the members of that view. */
    private List<Peer> agreeingWith(final MembershipView view) {
        final Map<Integer, Peer> byId = new TreeMap<>();
        for (final Asked member : asked.values()) {
            final Answer answer = member.answer;
            if (answer != null && counts(answer)
                    && answer.view.configuration().members().equals(view.configuration().members())
                    && (answer.status.role() == Role.LEADER
                            || !byId.containsKey(member.peer.id()))) {
                byId.put(member.peer.id(), member.peer);
            }
        }
        return List.copyOf(byId.values());
    }

    /**
     * Returns the members that have answered for the file's cluster, with or without a leader. A
     * client that starts with them cannot reach another cluster. It waits for a silent address a
     * little, because the log's address of that member may be of no use here.
     */
    public List<Peer> allThatAnswer() {
        wantsAll = true;
        final MembershipView view = newestView();
        final Map<Integer, Peer> byId = new TreeMap<>();
        agreeingWith(view).forEach(peer -> byId.put(peer.id(), peer));
        for (final Asked member : asked.values()) {
            if (member.answer != null && counts(member.answer)
                    && view.configuration().member(member.peer.id()) != null) {
                byId.putIfAbsent(member.peer.id(), member.peer);
            }
        }
        return List.copyOf(byId.values());
    }

    private boolean isForeign(final Asked member) {
        final Answer answer = member.answer;
        return answer != null && answer.view != null && !answer.isOf(cluster);
    }

    private static String name(final Asked member) {
        return member.client != null ? member.client.calls().nameOf(member.peer.id())
                : "member " + member.peer.id() + " at " + member.peer.address();
    }

    private String words(final Asked member) {
        final Answer answer = member.answer;
        final String said = member.client == null ? member.unusable.getMessage()
                : answer == null ? "does not answer"
                : answer.view == null ? "has no cluster log yet"
                : isForeign(member) ? "belongs to another cluster"
                : !counts(answer) ? "has its data from before \"quorate recover\""
                : answer.status.leaderId() == 0 ? "knows no leader"
                : "follows member " + answer.status.leaderId();
        return name(member) + " " + said;
    }

    @Override
    public void close() {
        asked.values().stream().filter(member -> member.client != null)
                .forEach(member -> member.client.close());
    }
}
