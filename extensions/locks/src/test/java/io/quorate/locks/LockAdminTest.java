package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.node.LocalCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An operator lists and ends sessions. */
@Timeout(120)
class LockAdminTest {
    private final LocalCluster cluster = LocalCluster.launch(1, id -> Coordinator.create());
    private final QuorateClient client = QuorateClient.of(cluster);
    private final LockAdmin admin = LockAdmin.of(client);
    private final Store store = Store.of(client);
    private final Session anna = SessionTest.open(client, "anna");

    @AfterEach
    void close() {
        anna.close();
        client.close();
        cluster.close();
    }

    @Test
    void listsThatTakeSeveralPagesAreWholeAndInOrder() {
        final List<Long> sessions = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            sessions.add(store.write(CoordinatorRequest.of(Opcode.OPEN).withMs(600_000)
                    .withName("o".repeat(500))).number());
        }
        final List<String> expected = new ArrayList<>();
        long number = 0;
        for (final String lock : List.of("a", "long", "y", "z")) {
            for (final long session : sessions.subList(0, lock.equals("long") ? 200 : 70)) {
                final long token = store.write(CoordinatorRequest.of(Opcode.LOCK).withName(lock)
                        .withSession(session).withNumber(++number)).number();
                expected.add(lock + " " + session + " " + token);
            }
        }

        assertEquals(sessions, admin.sessions().stream().skip(1).map(SessionInfo::id).toList());
        assertEquals(expected, admin.claims().stream()
                .map(claim -> claim.lock() + " " + claim.session() + " " + claim.token()).toList());
    }

    @Test
    void anEndedSessionKeepsItsLockUntilTheOwnerReleasesIt() throws InterruptedException {
        final Lock lock = anna.lock("job");

        assertTrue(admin.endSession(anna.id()));
        Await.until("the owner to learn of it", () -> !lock.isHeld());
        assertTrue(admin.sessions().get(0).isEnding());
        assertTrue(admin.claims().get(0).isHeld());
        assertThrows(LockLostException.class, lock::close);

        assertFalse(admin.endSession(anna.id()));
        assertEquals(List.of(), admin.claims());
    }

    @Test
    void aForcedEndFreesLocksAndKeysAtOnce() throws InterruptedException {
        anna.lock("job");
        anna.put("here", "yes");

        assertTrue(admin.forceEndSession(anna.id()));

        assertEquals(Optional.empty(), store.holder("job"));
        assertEquals(Optional.empty(), store.get("here"));
        assertFalse(admin.forceEndSession(anna.id()));
    }

    @Test
    void leadersGoOnInOneNewSessionAndPutKeysThatGoWithIt() {
        for (final String name : List.of("a", "b")) {
            anna.lead(name, term -> {
                term.session().put(name, Long.toString(term.session().id()));
                new CountDownLatch(1).await();
            });
            Await.until("the first term", () -> store.get(name).isPresent());
        }

        admin.endSession(anna.id());

        Await.until("the next terms", () -> admin.sessions().stream()
                .filter(session -> session.id() != anna.id())
                .map(session -> Optional.of(Long.toString(session.id())))
                .anyMatch(id -> id.equals(store.get("a")) && id.equals(store.get("b"))));
        anna.close();
        Await.until("the end of all sessions", () -> admin.sessions().isEmpty());
        assertEquals(Optional.empty(), store.get("a"));
    }

    @Test
    void aSkipOfTimersDropsOnlyThoseOfTheService() {
        final Member member = new Member(new Ledger());
        member.open("anna", 1_000);
        member.restore(Member.recordsOf(member.coordinator));

        assertEquals(List.of(false), member.timers.keySet().stream()
                .map(member.coordinator::isTimerSkippable).toList());
        assertTrue(member.coordinator.isTimerSkippable(1));
    }

    @Test
    void aRevocationNeedsTheUpgradeAndSurvivesASnapshot() {
        final Member member = new Member(new Ledger());
        final long session = member.open("anna", 1_000);
        member.apply(Opcode.LOCK, session, 1, "job");
        assertEquals(ResponseStatus.REFUSED, member.apply(Opcode.REVOKE, session, 0, "").status());
        member.coordinator.onUpgrade(6, 1);
        member.apply(Opcode.REVOKE, session, 0, "");

        member.restore(Member.recordsOf(member.coordinator));

        member.pass(999);
        assertEquals(ResponseStatus.NO_SESSION,
                member.apply(Opcode.KEEP_ALIVE, session, 0, "").status());
        assertEquals("anna", member.holder("job").text());
        member.pass(1);
        assertEquals(0, member.holder("job").number());
    }
}
