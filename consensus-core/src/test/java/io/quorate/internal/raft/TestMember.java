package io.quorate.internal.raft;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.Message;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** One member, whose disk, time and messages a test controls. */
final class TestMember {
    static final long MS = 1_000_000;
    static final long HEARTBEAT = 10 * MS;
    static final long TIMEOUT_MIN = 100 * MS;
    static final long TIMEOUT_MAX = 200 * MS;
    static final long CLUSTER = 77;

    final int id;
    final TestLog log;
    final TestVotes votes;
    final TestSnapshots snapshots = new TestSnapshots();
    final Outbox outbox = new Outbox();
    private final RaftConfig config;
    private Raft raft;
    private byte version = Message.NEWEST_VERSION;       // of its build
    private int baseline = UpgradeEntry.BASELINE_VERSION;
    private long nowNs = 1_000 * MS;

    /** Creates member {@code id} of 1..n, with entries of those terms in its log. */
    TestMember(final int id, final int n, final long... terms) {
        this(id, config(id, n, id, 0), terms);
    }

    TestMember(final int id, final RaftConfig config, final long... terms) {
        this(id, config, 1000 + id, terms);
    }

    private TestMember(final int id, final RaftConfig config, final long identity,
            final long[] terms) {
        this.id = id;
        this.config = config;
        log = new TestLog(terms);
        votes = new TestVotes(identity);
        votes.in(terms.length == 0 ? 0 : terms[terms.length - 1], 0);
        open();
    }

    /**
     * Creates a member with an empty log, whose storage has another identity than the others
     * expect.
     */
    static TestMember withIdentity(final int id, final int n, final long identity) {
        return new TestMember(id, config(id, n, id, 0), identity, new long[0]);
    }

    /** Creates a process that is no member yet. */
    static TestMember joining(final int id) {
        return new TestMember(id, RaftConfig.of(CLUSTER, id, Configuration.EMPTY, HEARTBEAT,
                TIMEOUT_MIN, TIMEOUT_MAX, id).withLimits(4, 1 << 20, 16));
    }

    static RaftConfig config(final int id, final int n, final long seed, final long promiseNs) {
        return RaftConfig.of(CLUSTER, id, IntStream.rangeClosed(1, n).boxed().toList(), HEARTBEAT,
                TIMEOUT_MIN, TIMEOUT_MAX, seed).withPromise(promiseNs).withLimits(4, 1 << 20, 16);
    }

    /** Orders it to found the cluster, without all that stay silent. */
    boolean order() {
        return raft.founding().order(raft.founding().answers().keySet());
    }

    Storage disk() {
        return new Storage(log, votes, snapshots);
    }

    /** Opens the member with what its disk has. */
    void open() {
        raft = new Raft(config, disk(), nowNs);
        raft.upgrade().actAsBuild(baseline, version);
    }

    /** Starts the member again with a build that has those wire versions. */
    void restartAs(final int baselineVersion, final int newestVersion) {
        if (votes.markedVersion() > newestVersion) {
            throw new AssertionError("an old build refuses the disk of member " + id);
        }
        baseline = baselineVersion;
        version = (byte) newestVersion;
        outbox.newestVersion(version);
        restart();
    }

    /** Crashes the machine and starts the member again. */
    void restart() {
        log.crash();
        votes.crash();
        outbox.take();
        open();
    }

    /** Takes a snapshot up to that entry, and drops the log up to it if {@code isPurged}. */
    void snapshot(final long index, final long term, final int bytes, final boolean isPurged) {
        final byte[] content = SnapshotBytes.of(CLUSTER, index, term,
                config.configuration().encode(), bytes, index);
        final SnapshotWriter writer = snapshots.begin(index, term);
        writer.offer(new UnsafeBuffer(content), 0, content.length);
        writer.finish();
        if (isPurged) {
            log.purgeTo(index);
        }
    }

    Raft raft() {
        return raft;
    }

    long nowNs() {
        return nowNs;
    }

    /** Runs one duty cycle after that time; the messages are in the outbox. */
    TestMember cycle(final long afterNs) {
        nowNs += afterNs;
        raft.onDurable();
        raft.onTime(nowNs);
        raft.emit(outbox);
        return this;
    }

    TestMember cycle() {
        return cycle(0);
    }

    /** Lets the election timeout expire. */
    TestMember timeOut() {
        return cycle(TIMEOUT_MAX);
    }

    /** The messages since the last call, as text. */
    List<String> sent() {
        return outbox.take().stream().map(Outbox.SentMessage::toString).toList();
    }

    void receive(final Outbox.SentMessage letter) {
        if (letter.read().version() <= version) {
            raft.hear(letter.read());
        }
    }

    long propose() {
        return raft.propose(EntryType.COMMAND, new UnsafeBuffer(new byte[8]), 0, 8);
    }

    /** Proposes several commands in one frame, as a leading node does. */
    long propose(final int count) {
        return raft.room(8 * count) < count ? Raft.BACK_PRESSURED
                : raft.append(EntryType.COMMAND, count, new UnsafeBuffer(new byte[8 * count]), 0,
                        8 * count);
    }

    /** Receives a request for a real vote; returns the reply as text. */
    List<String> onRequestVote(final int from, final long term, final long lastIndex,
            final long lastTerm) {
        return onRequestVote(from, term, lastIndex, lastTerm, false);
    }

    List<String> onRequestVote(final int from, final long term, final long lastIndex,
            final long lastTerm,
            final boolean isPreVote) {
        final RequestVote request = from(from, RequestVote.allocated());
        request.term(term).last(lastIndex, lastTerm).identity(1000 + from).preVote(isPreVote)
                .electionNumber(1).askedAll(lastIndex == 0);
        raft.hear(sealed(request, new RequestVote()));
        return cycle().sent();
    }

    /** Receives entries of those terms after the previous entry; returns the reply as text. */
    List<String> onAppendEntries(final int from, final long term, final long prevIndex,
            final long prevTerm, final long commit, final long... entryTerms) {
        receiveAppendEntries(from, term, prevIndex, prevTerm, commit, 0, entryTerms);
        return cycle().sent();
    }

    void receiveAppendEntries(final int from, final long term, final long prevIndex,
            final long prevTerm,
            final long commit, final long promiseNs, final long... entryTerms) {
        final int frame = EntryFrame.HEADER_LENGTH;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[entryTerms.length * frame]);
        for (int i = 0; i < entryTerms.length; i++) {
            EntryFrame.write(body, i * frame, prevIndex + 1 + i, entryTerms[i],
                    EntryType.COMMAND, new UnsafeBuffer(0, 0), 0, 0);
        }
        final AppendEntries message = from(from, AppendEntries.allocated());
        message.cluster(raft.cluster().identity(), true);
        message.term(term).prev(prevIndex, prevTerm).commitIndex(commit).round(1)
                .promiseNs(promiseNs);
        final Outbox wire = new Outbox();
        wire.send(id, message, body, 0, body.capacity());
        raft.hear(wire.take().get(0).read(new AppendEntries()));
    }

    /** Receives a follower's report that its log agrees and is durable up to an index. */
    TestMember onAppendReply(final int from, final long term, final long matchIndex) {
        final AppendReply reply = from(from, AppendReply.allocated());
        reply.term(term).match(matchIndex, matchIndex).round(1).identity(1000 + from);
        raft.hear(sealed(reply, new AppendReply()));
        return cycle();
    }

    /** Receives a voter's reply to the newest election. */
    TestMember onVoteReply(final int from, final long term, final boolean isGranted,
            final RequestVote asked) {
        final VoteReply reply = from(from, VoteReply.allocated());
        reply.term(term).granted(isGranted).preVote(asked.isPreVote())
                .electionNumber(asked.electionNumber())
                .identity(1000 + from);
        raft.hear(sealed(reply, new VoteReply()));
        return this;
    }

    private static <M extends Message> M from(final int from, final M message) {
        message.speaker(CLUSTER, from, 1);
        return message;
    }

    private static <M extends Message> M sealed(final M written, final M flyweight) {
        final Outbox wire = new Outbox();
        wire.send(0, written);
        return wire.take().get(0).read(flyweight);
    }

    /** Wins an election with all votes; its messages are dropped. */
    TestMember becomeLeader() {
        return becomeLeader(config.configuration().members().size());
    }

    /** Wins an election with the votes of the first n members. */
    TestMember becomeLeader(final int n) {
        timeOut();
        for (int round = 0; round < 2 && raft.role() != Role.LEADER; round++) {
            final List<Outbox.SentMessage> letters = outbox.take().stream()
                    .filter(letter -> letter.read().type() == MessageType.REQUEST_VOTE).toList();
            final RequestVote request = letters.isEmpty() ? null
                    : letters.getLast().read(new RequestVote());
            for (int voter = 1; voter <= n; voter++) {
                if (voter != id && request != null) {
                    onVoteReply(voter, raft.term(), true, request);
                }
            }
            cycle();
        }
        cycle();
        outbox.take();
        return this;
    }
}
