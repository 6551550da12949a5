package io.quorate.tools.endure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.tools.endure.WriteLedger.Kind;
import io.quorate.tools.endure.WriteLedger.Problem;
import io.quorate.tools.endure.WriteLedger.Write;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class WriteLedgerTest {
    private static final int WRITES = 2000;

    private final WriteLedger ledger = new WriteLedger("client", 42);
    private final KeyValueMachine store = new KeyValueMachine();

    @Test
    void aStoreThatExecutesEachCommandOnceIsRight() {
        for (int i = 0; i < WRITES; i++) {
            final Write write = ledger.next();
            ledger.answered(write, execute(write));
        }

        assertEquals(List.of(), ledger.problems());
        assertEquals(List.of(), lastCheck());
        assertEquals(WRITES, ledger.acknowledged());
    }

    @Test
    void anAcknowledgedWriteThatIsNotThereIsLost() {
        for (int i = 1; i <= WRITES; i++) {
            final Write write = ledger.next();
            ledger.answered(write, i == 100 ? Reply.of(Outcome.COMMITTED, i, 1, new byte[2])
                    : execute(write));
        }

        assertEquals(List.of(Kind.LOST), kinds(ledger.problems()));
    }

    @Test
    void aLostLastWriteOfAKeyIsFoundAtTheEnd() {
        final Write write = ledger.next();
        ledger.answered(write, Reply.of(Outcome.COMMITTED, 1, 1, new byte[2]));

        assertEquals(List.of(), ledger.problems());
        assertEquals(List.of(Kind.LOST), kinds(lastCheck()));
    }

    @Test
    void aRetriedCommandWhoseSecondExecutionIsAnsweredIsDoubled() {
        final Write write = ledger.next();
        execute(write);
        ledger.answered(write, execute(write));

        assertEquals(List.of(Kind.DOUBLED), kinds(ledger.problems()));
    }

    @Test
    void anInsertedMarkerThatComesBackAfterItsDeletionIsDoubled() {
        Write inserted = null;
        for (int i = 1; i <= 9; i++) {
            final Write write = ledger.next();
            ledger.answered(write, execute(write));
            inserted = i == 3 ? write : inserted;
            if (i == 6) {
                execute(inserted);
            }
        }

        assertEquals(List.of(Kind.DOUBLED), kinds(ledger.problems()));
    }

    @Test
    void aCommandOfUnknownOutcomeExplainsWhatFollowsOnItsKey() {
        for (int i = 1; i <= WRITES; i++) {
            final Write write = ledger.next();
            final boolean isUnknown = i % 50 == 0;
            final Reply reply = isUnknown && i % 100 == 0 ? null : execute(write);
            ledger.answered(write, isUnknown
                    ? Reply.of(Outcome.INDETERMINATE, 0, 0, new byte[0]) : reply);
        }

        assertEquals(List.of(), ledger.problems());
        assertEquals(List.of(), lastCheck());
        assertEquals(WRITES / 50, ledger.inDoubt());
    }

    @Test
    void aRefusalIsNoProblemAfterAnUnknownOutcomeOnItsKey() {
        final List<Write> burst = new ArrayList<>(List.of(ledger.next()));
        final Write first = burst.get(0);
        do {
            burst.add(ledger.next());
        } while (burst.getLast().key() != first.key());

        ledger.answered(first, Reply.of(Outcome.INDETERMINATE, 0, 0, new byte[0]));  // not executed
        burst.stream().skip(1).forEach(write -> ledger.answered(write, execute(write)));

        assertEquals(List.of(), ledger.problems());
        assertEquals(List.of(), lastCheck());
    }

    private Reply execute(final Write write) {
        return run(write.command());
    }

    private String read(final String key) {
        return KeyValue.text(run(KeyValue.get(key)).bytes());
    }

    private Reply run(final byte[] command) {
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[64]);
        final byte[] bytes = new byte[store.apply(1, new UnsafeBuffer(command), 0, command.length,
                reply)];
        reply.getBytes(0, bytes);
        return Reply.of(Outcome.COMMITTED, 1, 1, bytes);
    }

    private List<Problem> lastCheck() {
        ledger.keys().forEach(key -> ledger.check(key, read(key.name())));
        return ledger.problems();
    }

    private static List<Kind> kinds(final List<Problem> problems) {
        return problems.stream().map(Problem::kind).toList();
    }
}
