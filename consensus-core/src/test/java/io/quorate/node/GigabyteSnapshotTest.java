package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.Durability;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.raft.MemberRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes on real files, with states and logs too large for the quick tests. */
@Tag("long")
@Timeout(900)
class GigabyteSnapshotTest {
    private static final int RECORD_BYTES = 32 << 10;
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path home;

    /** Its snapshot has numbered records, which it makes up and checks. */
    private static final class NumberedRecords implements StateMachine {
        private final long records;
        private volatile long restored;

        NumberedRecords(final long bytes) {
            records = bytes / RECORD_BYTES;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public SnapshotView snapshot() {
            return new SnapshotView() {
                private final UnsafeBuffer record = new UnsafeBuffer(new byte[RECORD_BYTES]);
                private long written;

                @Override
                public boolean write(final SnapshotSink sink, final int maxBytes) {
                    record.putLong(0, ++written);
                    sink.put(record, 0, RECORD_BYTES);
                    return written == records;
                }

                @Override
                public void close() {
                    // nothing is held
                }
            };
        }

        @Override
        public void beginRestore() {
            restored = 0;
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            assertEquals(restored + 1, record.getLong(offset));
            restored = record.getLong(offset);
        }
    }

    private NodeConfigBuilder config(final int id) {
        return NodeConfig.builder().cluster(90_377).self(id).member(1, "").member(id, "")
                .join(id > 1).bootstrap(id == 1).transport("loopback")
                .storage("mapped", Durability.PAGE_CACHE).directory(home.resolve("" + id))
                .set("segment", "2MiB")
                .electionTimeout(Duration.ofSeconds(5), Duration.ofSeconds(6));
    }

    /** Commits one command after the other until it is so; returns how many. */
    private static long commitUntil(final Caller caller, final int length,
            final BooleanSupplier condition) {
        final byte[] command = new byte[length];
        long committed = 0;
        while (!condition.getAsBoolean()) {
            final Outcome outcome = caller.call(command, CALL_TIMEOUT).outcome();
            assertTrue(outcome == Outcome.COMMITTED
                    || outcome == Outcome.NOT_LEADER && committed == 0, outcome::toString);
            committed += outcome == Outcome.COMMITTED ? 1 : 0;
        }
        return committed;
    }

    private static long counter(final RaftNode node, final NodeCounter counter) {
        return node.counters().get(counter);
    }

    @Test
    void aSnapshotBeyondTwoGibibytesIsWrittenSentAndRestoredWhileCommandsCommit() {
        final long bytes = 2_100L << 20;
        final NumberedRecords second = new NumberedRecords(bytes);
        try (RaftNode one = RaftNode.launch(config(1).set("snapshot.keep", "0")
                .set("snapshot.entries", "0").build(), new NumberedRecords(bytes));
                RaftNode two = RaftNode.launch(config(2).build(), second);
                Caller caller = one.caller()) {
            commitUntil(caller, 30_000, () -> counter(one, NodeCounter.APPLIED_INDEX) > 200);
            one.takeSnapshot();
            assertTrue(commitUntil(caller, 32,
                    () -> counter(one, NodeCounter.FIRST_INDEX) > 1) > 100);

            final CompletableFuture<ChangeAnswer> added =
                    one.change(one.membership().change().add(2, MemberRole.VOTER, ""));
            final TreeSet<Long> received = new TreeSet<>();
            final TreeSet<Long> restored = new TreeSet<>();
            assertTrue(commitUntil(caller, 32, () -> {
                received.add(counter(two, NodeCounter.SNAPSHOT_RECEIVED_BYTES) >> 28);
                restored.add(counter(two, NodeCounter.SNAPSHOT_RESTORED_BYTES) >> 28);
                return added.isDone();
            }) > 100);
            assertTrue(added.join().isDone(), added.join()::toString);
            assertEquals(second.records, second.restored);
            assertTrue(received.size() > 4 && restored.size() > 4, received + " " + restored);
        }
    }

    @Test
    void atTheDefaultsLongCommandsLeaveADirectoryWithinAFewTimesTheState() throws IOException {
        final long stateBytes = 80 << 20;
        try (RaftNode node = RaftNode.launch(config(1).build(), new NumberedRecords(stateBytes));
                Caller caller = node.caller()) {
            commitUntil(caller, 60_000, () -> counter(node, NodeCounter.APPLIED_INDEX) > 20_000);
        }
        try (Stream<Path> files = Files.walk(home)) {
            final long bytes = files.mapToLong(file -> file.toFile().length()).sum();
            assertTrue(bytes < 6 * stateBytes, (bytes >> 20) + " MiB for a log of 1,144 MiB");
        }
    }
}
