package io.quorate.node;

import static io.quorate.node.InlineCluster.ECHO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A majority is lost for good: what an operator can do with the directory that is left. */
@Timeout(120)
public abstract class RecoveryContract {
    private static final byte[] COMMAND = "kept".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path temp;

    private final String storage;
    private final List<RaftNode> nodes = new ArrayList<>();

    /** On directories of the storage of that name. */
    protected RecoveryContract(final String storage) {
        this.storage = storage;
    }

    private NodeConfig config(final int id) {
        return NodeConfig.builder().cluster(7_777).self(id).member(1, "").member(2, "")
                .member(3, "").directory(temp.resolve("member-" + id))
                .storage(storage, Durability.FSYNC).transport("loopback").bootstrap(true)
                .set("segment", "256KiB").set("max-command", "32KiB")
                .heartbeat(Duration.ofMillis(20))
                .electionTimeout(Duration.ofMillis(200), Duration.ofMillis(400)).build();
    }

    private RaftNode launch(final int id) {
        final RaftNode node = RaftNode.launch(config(id), ECHO);
        nodes.add(node);
        return node;
    }

    @AfterEach
    void close() {
        nodes.forEach(RaftNode::close);
    }

    /** Three members agree on a command, and all of them stop. */
    private long agreeAndStop() {
        launch(1);
        launch(2);
        launch(3);
        final long agreed = call();
        awaitApplied(nodes.get(0), agreed);
        close();
        nodes.clear();
        return agreed;
    }

    /** Has a command committed by the leader, and returns its index. */
    private long call() {
        final long deadlineNs = System.nanoTime() + Await.TIMEOUT.toNanos();
        while (System.nanoTime() < deadlineNs) {
            for (final RaftNode node : nodes) {
                try (Caller caller = node.caller()) {
                    final Reply reply = caller.call(COMMAND, Duration.ofSeconds(2));
                    if (reply.outcome() == Outcome.COMMITTED) {
                        return reply.index();
                    }
                }
            }
        }
        throw new AssertionError("nothing was agreed: " + nodes.get(0).explain());
    }

    private static void awaitApplied(final RaftNode node, final long index) {
        Await.until("entry " + index + " to be applied",
                () -> node.counters().get(NodeCounter.APPLIED_INDEX) >= index);
    }

    @Test
    void theOneThatIsLeftGoesOnWithAllThatItHolds() {
        final long agreed = agreeAndStop();
        assertEquals("forced 1:voter", Recovery.force(config(1), Set.of(1)).toString());
        final RaftNode left = launch(1);
        assertTrue(call() > agreed);
        awaitApplied(left, agreed + 1);
        assertEquals("1:voter", left.membership().configuration().toString()
                .replace("forced ", ""));
    }

    @Test
    void itLeavesNoGapInTheRecordOfWhatWasExecuted() {
        final long agreed = agreeAndStop();
        Recovery.acceptLoss(config(1));
        Recovery.force(config(1), Set.of(1));

        try (Storage opened = Adapters.storage(storage).open(config(1).storageSettings());
                ExecutionRecord record = ExecutionRecord.open(config(1).disk().directory(),
                        opened.votes(), opened.log().lastIndex())) {
            assertEquals(HeldEntryState.UNTRIED,
                    record.stateOf(agreed + 1, opened.votes().term()));
        }
    }

    @Test
    void whatIsDoneTwiceIsAsGoodAsOnce() {
        final long agreed = agreeAndStop();
        Recovery.force(config(1), Set.of(1));
        final long once = Recovery.inspect(config(1)).lastIndex();
        assertEquals("forced 1:voter", Recovery.force(config(1), Set.of(1)).toString());
        assertEquals(once, Recovery.inspect(config(1)).lastIndex());
        launch(1);
        assertTrue(call() > agreed);
    }

    @Test
    void anEarlierCopyThatIsCopiedOverTheDirectoryIsRefusedUntilTheNextRecovery()
            throws IOException {
        final long agreed = agreeAndStop();
        final Path directory = config(1).disk().directory();
        copyFiles(directory, temp.resolve("copy"));
        Recovery.force(config(1), Set.of(1));
        copyFiles(temp.resolve("copy"), directory);

        final ConfigException refusal = assertThrows(ConfigException.class, () -> launch(1));

        assertTrue(refusal.getMessage().startsWith(directory + ": the directory mixes files from"
                + " before and after"), refusal.getMessage());
        Recovery.force(config(1), Set.of(1));
        launch(1);
        assertTrue(call() > agreed);
    }

    @Test
    void anEarlierCopyThatTakesThePlaceOfTheDirectoryUndoesTheRecovery() throws IOException {
        agreeAndStop();
        final Path directory = config(1).disk().directory();
        copyFiles(directory, temp.resolve("copy"));
        Recovery.force(config(1), Set.of(1));
        Files.move(directory, temp.resolve("undone"));
        Files.move(temp.resolve("copy"), directory);

        final RaftNode undone = launch(1);
        launch(2);

        awaitApplied(undone, call());
        assertEquals("1:voter 2:voter 3:voter", undone.membership().configuration().toString());
    }

    @Test
    void aRecoveryThatIsRepeatedWithAReturningMemberKeepsWhatOnlyThatMemberHolds() {
        agreeAndStop();
        launch(2);
        launch(3);
        for (int i = 0; i < 20; i++) {
            call();
        }
        close();
        nodes.clear();
        final long returningEnd = Recovery.inspect(config(2)).lastIndex();
        Recovery.force(config(1), Set.of(1));

        Recovery.force(config(1), Set.of(1, 2));
        Recovery.force(config(2), Set.of(1, 2));
        final RaftNode recoveredFirst = launch(1);
        launch(2);

        // The forced entry and the new leader's first entry follow the log that has won.
        final long next = call();
        assertTrue(next > returningEnd + 2, next + " after " + returningEnd);
        awaitApplied(recoveredFirst, next);
    }

    /** Overwrites files of the same name and leaves the others, as {@code cp} does. */
    private static void copyFiles(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.toList()) {
                final Path copy = to.resolve(from.relativize(file));
                if (!Files.isDirectory(copy)) {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    @Test
    void aMemberThatRunsIsLeftAlone() {
        launch(1);
        assertThrows(StorageException.class, () -> Recovery.force(config(1), Set.of(1)));
        assertTrue(nodes.get(0).isRunning());
    }

    @Test
    void whereNothingIsNothingIsBegun() {
        assertThrows(StorageException.class, () -> Recovery.force(config(1), Set.of(1)));
        assertFalse(Files.exists(temp.resolve("member-1").resolve("log")));
        launch(1);
        assertEquals(0, nodes.get(0).counters().get(NodeCounter.COMMIT_INDEX));
    }

    @Test
    void whoIsNoMemberIsNamedAndNothingIsChanged() {
        final long agreed = agreeAndStop();
        final ConfigException refusal = assertThrows(ConfigException.class,
                () -> Recovery.force(config(1), Set.of(1, 9)));
        assertTrue(refusal.getMessage().contains("member 9"), refusal.getMessage());
        launch(1);
        launch(2);
        launch(3);
        assertTrue(call() > agreed);
    }
}
