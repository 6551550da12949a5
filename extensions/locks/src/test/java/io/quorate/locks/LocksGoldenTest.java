package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.golden.BackupsWriter;
import io.quorate.golden.Golden;
import io.quorate.golden.GoldenMember;
import io.quorate.golden.IncrementalDatabase;
import io.quorate.golden.WholeDatabase;
import io.quorate.port.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The sessions, locks, keys and watches that {@link LocksWriter} has left with each release. */
@Timeout(300)
class LocksGoldenTest {
    static final List<String> RELEASES = Golden.since("b527f619");
    static final List<String> WITH_RECORDS = Golden.since("7da6097a");

    @TempDir
    private Path folder;

    private long token;
    private long version;

    private void unpack(final String commit, final String state) throws IOException {
        Golden.unpack(commit, "locks-" + state, folder);
        final String[] numbers =
                Files.readString(folder.resolve(LocksWriter.NUMBERS)).split(" ", 2);
        token = Long.parseLong(numbers[0]);
        version = Long.parseLong(numbers[1]);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aLogGivesTheSameState(final String commit) throws IOException {
        unpack(commit, "log");
        assertWholeThroughAnUpgrade();
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aSnapshotGivesTheSameState(final String commit) throws IOException {
        unpack(commit, "snapshot");
        assertWholeThroughAnUpgrade();
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aWholeNodeStateGivesTheSameState(final String commit) throws IOException {
        unpack(commit, "whole");
        run(Coordinator.around(new WholeDatabase(folder)), this::assertWholeAndWorking);
    }

    @ParameterizedTest
    @FieldSource("WITH_RECORDS")
    void theRecordsOfANodeStateGiveTheSameState(final String commit) throws IOException {
        unpack(commit, "incremental");
        run(Coordinator.around(new IncrementalDatabase(folder)), this::assertWholeAndWorking);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aRestoreEndsTheSessionsAndKeepsTheOtherKeys(final String commit) throws IOException {
        unpack(commit, "backup");
        BackupsWriter.in(folder).restore(List.of(GoldenMember.alone(folder).build()));
        run(Coordinator.create(), client -> {
            assertEquals(List.of("for-a-year=expiring", "watched/b=3"), keys(client));
            assertEquals(List.of(), LockAdmin.of(client).sessions());
            assertEquals(List.of(), LockAdmin.of(client).claims());
        });
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aRestoreDelaysLocksAndKeepsTokensAboveItsFloor(final String commit) throws IOException {
        final long floor = 3_000_000_000_000_000L;
        unpack(commit, "backup");
        BackupsWriter.in(folder).withTokenFloor(floor)
                .restore(List.of(GoldenMember.alone(folder).build()));
        run(Coordinator.create(), client -> {
            assertTrue(LockRecovery.of(client).endWait().isPositive());
            try (Session session = Session.open(client, "eve")) {
                assertTrue(assertDoesNotThrow(() -> session.lock("invoice")).token() > floor);
            }
        });
    }

    private void assertWholeThroughAnUpgrade() {
        Golden.checkThroughAnUpgrade(folder, Coordinator::create,
                member -> serve(member, this::assertLocksAndKeys));
        run(Coordinator.create(), this::assertWholeAndWorking);
    }

    private void run(final StateMachine machine, final Consumer<QuorateClient> calls) {
        try (GoldenMember member = GoldenMember.launch(folder, machine)) {
            serve(member, calls);
        }
    }

    private static void serve(final GoldenMember member, final Consumer<QuorateClient> calls) {
        member.serve(client -> {
            calls.accept(client);
            return null;
        });
    }

    private void assertLocksAndKeys(final QuorateClient client) {
        final LockAdmin admin = LockAdmin.of(client);
        final List<SessionInfo> sessions = admin.sessions();
        assertEquals(List.of("ada PT1M", "bob PT1M"),
                sessions.stream().map(info -> info.owner() + " " + info.timeout()).toList());
        assertEquals(List.of(new LockClaim("invoice", sessions.get(0).id(), "ada", token),
                new LockClaim("invoice", sessions.get(1).id(), "bob", 0)), admin.claims());
        assertEquals(List.of("for-a-year=expiring", "of-ada=ephemeral", "watched/b=3"),
                keys(client));
    }

    private static List<String> keys(final QuorateClient client) {
        final Store store = Store.of(client);
        return store.list("").stream().map(key -> key + "=" + store.get(key).orElseThrow())
                .toList();
    }

    /** The watch resumes with each change, and the holder's end frees its lock and its key. */
    private void assertWholeAndWorking(final QuorateClient client) {
        assertLocksAndKeys(client);
        final Store store = Store.of(client);
        final List<String> changes = new CopyOnWriteArrayList<>();
        try (Registration _ = store.watch("watched/", version, change ->
                changes.add(change.key() + "=" + (change.isRemoval() ? "" : change.value())))) {
            Await.until("the last change", () -> changes.contains("watched/b=3"));
        }
        assertEquals(List.of("watched/b=2", "watched/a=", "watched/b=3"), changes);

        final LockAdmin admin = LockAdmin.of(client);
        assertTrue(admin.forceEndSession(admin.sessions().getFirst().id()));
        final Holder next = store.holder("invoice").orElseThrow();
        assertEquals("bob", next.owner());
        assertTrue(next.token() > token, next::toString);
        assertEquals(Optional.empty(), store.get("of-ada"));
    }
}
