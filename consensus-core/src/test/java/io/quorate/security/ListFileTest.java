package io.quorate.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A list of keys whose file changes while it is in use. */
class ListFileTest {
    private static final OwnKey OWN = OwnKey.generate();
    private static final TrustedKey MEMBER = TrustedKey.member(OWN.publicKey(), "alpha", 1);
    private static final TrustedKey SHOP =
            TrustedKey.client(OwnKey.generate().publicKey(), "shop", Right.WRITE);

    @TempDir
    private Path directory;

    private Path write(final Object text) throws IOException {
        return Files.writeString(directory.resolve("keys"), text.toString());
    }

    @Test
    void aFileIsNotTakenWhileItIsBeingWritten() throws IOException {
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, SHOP)));
        write(MEMBER);
        current.read(false);
        assertTrue(current.list().contains(SHOP), "it was seen once");

        current.read(false);
        assertFalse(current.list().contains(SHOP));
    }

    @ParameterizedTest
    @CsvSource({"'', has no member's key", "x25519:cut, line 1: this is no public key"})
    void aWrongFileIsRefusedOnceAndTheOldListStays(final String text, final String reason)
            throws IOException {
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, SHOP)));
        write(text);
        for (int i = 0; i < 5; i++) {
            current.read(false);
        }
        assertTrue(current.refusal().contains(reason), current.refusal());
        assertEquals(1, current.refusals());
        assertTrue(current.list().contains(SHOP));

        write(KeyList.of(MEMBER, SHOP));
        current.read(false);
        assertNull(current.refusal());
    }

    @Test
    void aDeletedFileWithdrawsNoKey() throws IOException {
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, SHOP)));
        Files.delete(directory.resolve("keys"));
        current.read(false);

        assertTrue(current.refusal().contains("No such file"), current.refusal());
        assertTrue(current.list().contains(SHOP));
    }

    @Test
    void aRefusedListIsInForceOnceTheObjectionHasPassed() throws IOException {
        OWN.store(directory.resolve("own.key"));
        final Keyring keyring = Keyring.load(SecurityMode.REQUIRED, directory.resolve("own.key"),
                write(KeyList.of(MEMBER, SHOP)));
        final AtomicReference<String> objection = new AtomicReference<>("comes too early");
        final Runnable end = keyring.watch((current, next) -> objection.get());
        try {
            write(MEMBER);
            assertEquals(directory.resolve("keys") + " comes too early",
                    Await.found("the refusal", () -> keyring.refusal()
                            .filter(text -> text.endsWith("early")).orElse(null)));
            assertTrue(keyring.list().contains(SHOP));

            objection.set(null);
            Await.until("the new list", () -> keyring.refusal().isEmpty());
            assertFalse(keyring.list().contains(SHOP));
        } finally {
            end.run();
        }
    }
}
