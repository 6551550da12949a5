package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.ParameterRanges;
import io.quorate.benchmarks.input.Measures;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.LogStorage;
import io.quorate.port.Outbound;
import io.quorate.port.Storage;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * What does the protocol itself cost a command, without disk, network and threads? A leader appends
 * a batch to a log in memory, sends it to its followers, and receives acknowledgements from a
 * majority. With {@code batch=1} each command pays for a whole duty cycle. The baseline appends the
 * same commands to the same log, always in batches of {@value #STEP}.
 */
@BenchmarkQuestion(
        "What does the protocol alone cost per command, without disk, network or threads?")
@Measures(ranges = "nodes=1.." + Configuration.VOTERS_MAX)
public class CoreStepBenchmark extends MicroBenchmark {
    static final int STEP = 64;

    private static final long CLUSTER = 1;
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int KEPT = 1 << 16;

    @Param({"3", "5", "7"})
    public int nodes;

    /** How many entries are handled at once. */
    @Param({"1", "64"})
    public int batch;

    @Param({"32"})
    public int payload;

    private final LogStorage log = new MemoryLog();
    private final AckingPeers peers = new AckingPeers();
    private final List<AppendReply> replies = new ArrayList<>();
    private UnsafeBuffer command;
    private Raft raft;
    private long nowNs = TIMEOUT_NS;

    /** Accepts every message, and remembers the newest vote request and round. */
    private static final class AckingPeers implements Outbound {
        private long round;
        private RequestVote asked;

        @Override
        public boolean send(final int to, final Message message) {
            asked = message instanceof RequestVote request ? request : asked;
            noteRound(message);
            return true;
        }

        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            noteRound(message);
            return true;
        }

        private void noteRound(final Message message) {
            round = message instanceof AppendEntries append ? append.round() : round;
        }

        @Override
        public int frameCapacity() {
            return 8 << 10;
        }
    }

    @Setup(Level.Trial)
    public void elect(final BenchmarkParams params) {
        ParameterRanges.check(params);
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(payload));
        raft = new Raft(RaftConfig.of(CLUSTER, 1, IntStream.rangeClosed(1, nodes).boxed().toList(),
                TIMEOUT_NS / 10, TIMEOUT_NS, 2 * TIMEOUT_NS, 1), new Storage(log,
                        new MemoryVoteStore(1), new MemorySnapshotStore(CLUSTER)), nowNs);
        nowNs += 2 * TIMEOUT_NS;
        for (int id = 2; id <= nodes; id++) {
            replies.add(speaking(id, AppendReply.allocated()));
        }
        cycle();
        grant();
        grant();
        if (raft.role() != Role.LEADER) {
            throw new IllegalStateException("there is no leader: " + raft);
        }
        confirm();
    }

    private static <M extends Message> M speaking(final int from, final M message) {
        message.speaker(CLUSTER, from, 1);
        return message;
    }

    /** Makes all other members grant the requested vote. */
    private void grant() {
        for (int id = 2; id <= nodes; id++) {
            final VoteReply reply = speaking(id, VoteReply.allocated());
            reply.term(peers.asked.term()).granted(true).preVote(peers.asked.isPreVote())
                    .electionNumber(peers.asked.electionNumber()).identity(id);
            reply.seal(0);
            raft.hear(reply);
        }
        cycle();
    }

    @Benchmark
    @OperationsPerInvocation(STEP)
    @Measures(ranges = "batch=1|2|4|8|16|32|64")
    public long commit() {
        long last = 0;
        for (int done = 0; done < STEP; done += batch) {
            for (int i = 0; i < batch; i++) {
                last = raft.propose(EntryType.COMMAND, command, 0, payload);
                require(last > 0);
            }
            cycle();
            confirm();
        }
        require(raft.commitIndex() >= last);       // entries of the leader's own may follow it
        purge();
        return raft.commitIndex();
    }

    /** Makes all other members acknowledge the whole log. */
    private void confirm() {
        for (final AppendReply reply : replies) {
            reply.term(raft.term()).match(raft.lastIndex(), raft.lastIndex()).round(peers.round)
                    .identity(reply.from()).accepted();
            raft.hear(reply);
        }
        cycle();
    }

    private void cycle() {
        nowNs += 1_000;
        raft.onDurable();
        raft.onTime(nowNs);
        raft.emit(peers);
    }

    @Benchmark
    @OperationsPerInvocation(STEP)
    @Measures(ignores = {"batch", "nodes"})
    public long append() {
        for (int i = 0; i < STEP; i++) {
            log.append(1, 1, command, 0, payload);
        }
        log.endBatch();
        purge();
        return log.lastIndex();
    }

    private void purge() {
        if (log.lastIndex() - log.firstIndex() > 2 * KEPT) {
            log.purgeTo(log.lastIndex() - KEPT);
        }
    }

    private static void require(final boolean isSo) {
        if (!isSo) {
            throw new IllegalStateException("a command was not committed in its step");
        }
    }
}
