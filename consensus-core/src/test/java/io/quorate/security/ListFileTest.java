package io.quorate.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.security.KeyListReloader.KeyListFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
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
    private static final TrustedKey MILL =
            TrustedKey.client(OwnKey.generate().publicKey(), "mill", Right.READ);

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
    @CsvSource({"'', does not contain a key for any member",
        "x25519:cut, line 1: this is not a public key"})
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

    @ParameterizedTest
    @CsvSource({"'', false", "# KEY shop write, false", "KEY shop read, false",
        "KEY shop wirte, true", "KEY shop admin, true"})
    void anInvalidLineDoesNotStopTheWithdrawalOfAClient(final String line, final boolean isKept)
            throws IOException {
        final KeyList old = KeyList.of(MEMBER, SHOP, MILL);
        final KeyListReloader current = new KeyListReloader(write(old));
        write(KeyList.of(MEMBER, MILL) + "oops\n" + line.replace("KEY", SHOP.key().toString()));
        poll(current, 3);

        assertTrue(current.refusal().contains("line 3"), current.refusal());
        assertEquals(isKept ? old.keys() : List.of(MEMBER, MILL), current.list().keys());

        write(old);
        poll(current, 2);
        assertEquals(old.keys(), current.list().keys());
    }

    @Test
    void neitherDoesALineThatIsNotUtf8() throws IOException {
        final Path file = write(KeyList.of(MEMBER, SHOP));
        final KeyListReloader current = new KeyListReloader(file);
        Files.writeString(file, MEMBER + "\n# J\u00fcrgen has left", StandardCharsets.ISO_8859_1);
        poll(current, 3);

        assertTrue(current.refusal().contains("line 2 is not UTF-8"), current.refusal());
        assertEquals(List.of(MEMBER), current.list().keys());
    }

    @Test
    void anInvalidListWithdrawsNoMemberAndNoClientWhileItIsHalfWritten() throws IOException {
        final TrustedKey beta = TrustedKey.member(OwnKey.generate().publicKey(), "beta", 2);
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, beta, SHOP)));
        write(MEMBER + "\nx25519:cut");
        poll(current, KeyListFile.SLOW_WRITER_POLLS);
        assertEquals(List.of(MEMBER, beta, SHOP), current.list().keys());

        poll(current, 1);
        assertEquals(List.of(MEMBER, beta), current.list().keys());
    }

    @Test
    void aDeletedFileWithdrawsNoKey() throws IOException {
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, SHOP)));
        Files.delete(directory.resolve("keys"));
        current.read(false);

        assertTrue(current.refusal().contains("does not exist"), current.refusal());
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
            write(KeyList.of(MEMBER, MILL));
            assertEquals(directory.resolve("keys") + " comes too early",
                    Await.found("the refusal", () -> keyring.refusal()
                            .filter(text -> text.endsWith("early")).orElse(null)));
            assertEquals(List.of(MEMBER), keyring.list().keys());

            objection.set(null);
            Await.until("the new list", () -> keyring.refusal().isEmpty());
            assertEquals(List.of(MEMBER, MILL), keyring.list().keys());
        } finally {
            end.run();
        }
    }

    private static void poll(final KeyListReloader current, final int times) {
        for (int i = 0; i < times; i++) {
            current.read(false);
        }
    }

    @Test
    void aListThatIsRewrittenLineByLineWithdrawsNoKey() throws IOException {
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, SHOP, MILL)));
        final List<TrustedKey> lines = List.of(MEMBER, MILL, SHOP);
        for (int written = 1; written <= lines.size(); written++) {
            write(KeyList.of(lines.subList(0, written)));
            poll(current, KeyListFile.SLOW_WRITER_POLLS);
            assertEquals(3, current.list().keys().size());
        }
        assertEquals(lines, current.list().keys());
    }

    @Test
    void severalKeysAreWithdrawnInPlaceOnceTheFileHasSettled() throws IOException {
        final KeyListReloader current = new KeyListReloader(write(KeyList.of(MEMBER, SHOP, MILL)));
        write(MEMBER);
        poll(current, KeyListFile.SLOW_WRITER_POLLS + 1);

        assertEquals(List.of(MEMBER), current.list().keys());
    }

    @Test
    void aNewFileInPlaceOfTheOldOneMayBeHalfFinishedToo() throws IOException {
        final Path file = write(KeyList.of(MEMBER, SHOP, MILL));
        final KeyListReloader current = new KeyListReloader(file);
        Files.move(file, directory.resolve("keys.bak"));
        write(MEMBER);
        poll(current, KeyListFile.SLOW_WRITER_POLLS);

        assertEquals(List.of(MEMBER, SHOP, MILL), current.list().keys());
    }

    @Test
    void keysAndListsAreReadAsEditorsSaveThem() throws IOException {
        final Path key = directory.resolve("own.key");
        OWN.store(key);
        Files.writeString(key, "\uFEFF" + Files.readString(key).replace("\n", "\r\n"));
        final Path list = Files.writeString(directory.resolve("keys"),
                "\uFEFF" + MEMBER + " # Zürich\r\n" + SHOP + "\r\n");

        assertEquals(OWN.publicKey(), OwnKey.load(key).publicKey());
        assertEquals(List.of(MEMBER, SHOP), KeyList.load(list).keys());
    }

    @Test
    void aLineThatWasAppendedInAnotherEncodingIsNamed() throws IOException {
        final Path list = Files.writeString(write(MEMBER + "\n"), SHOP + "\r\n",
                StandardCharsets.UTF_16LE, StandardOpenOption.APPEND);

        assertTrue(assertThrows(KeyException.class, () -> KeyList.load(list)).getMessage()
                .contains("line 2 is not UTF-8 text"));
    }
}
