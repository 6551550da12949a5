package io.quorate.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Private keys, their files, and the text of lists. */
class KeysTest {
    private static final OwnKey KEY = OwnKey.generate();
    private static final PeerKey OTHER = OwnKey.generate().publicKey();

    @TempDir
    private Path directory;

    private static byte[] hex(final String digits) {
        return HexFormat.of().parseHex(digits);
    }

    @Test
    void keysAgreeAsTheVectorsOfRfc7748Say() {
        final OwnKey alice =
                OwnKey.of(hex("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a"));
        final byte[] bob = hex("de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f");

        assertArrayEquals(hex("8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a"),
                alice.publicKey().bytes());
        assertArrayEquals(hex("4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742"),
                alice.agree(bob));
        assertThrows(IllegalArgumentException.class, () -> alice.agree(new byte[32]));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void aStoredKeyIsForItsOwnerAloneAndIsNeverOverwritten() throws IOException {
        final Path file = directory.resolve("a.key");
        KEY.store(file);

        assertEquals("rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertThrows(KeyException.class, () -> OwnKey.generate().store(file));
        assertEquals(KEY.publicKey(), OwnKey.load(file).publicKey());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void aPrivateKeyThatEverybodyMayReadIsRefusedByName() throws IOException {
        final Path file = directory.resolve("a.key");
        KEY.store(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertEquals(KEY.publicKey(), OwnKey.load(file).publicKey(), "a group may read it");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertTrue(assertThrows(KeyException.class, () -> OwnKey.load(file)).getMessage()
                .startsWith(file + " is a private key that everybody may read"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void aListThatEverybodyMayWriteIsRefusedByName() throws IOException {
        final Path file = Files.writeString(directory.resolve("keys"), OTHER + " a member 1");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));

        assertTrue(assertThrows(KeyException.class, () -> KeyList.load(file)).getMessage()
                .startsWith(file + " is a list of keys that everybody may write"));
    }

    @Test
    void aListHasCommentsAndTwoKeysForOneHolder() {
        final KeyList list = KeyList.parse("# ours\r\n\n  " + KEY.publicKey()
                + "\talpha  member  2 # old\n" + OTHER + " alpha member 2\n");

        assertEquals(List.of(TrustedKey.member(KEY.publicKey(), "alpha", 2),
                TrustedKey.member(OTHER, "alpha", 2)), list.ofMember(2));
        assertEquals(Right.MEMBER, list.rightOf("alpha"));
        assertEquals(list.keys(), KeyList.parse(list.toString()).keys());
        assertFalse(list.contains(TrustedKey.member(OTHER, "alpha", 3)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KEY                    | a name and a right must follow
            KEY b                  | a name and a right must follow
            KEY b root             | the right must be
            KEY b member           | the right must be
            KEY b member 0         | the right must be
            KEY b member 4294967297| the right must be
            KEY b write 2          | the right must be
            KEY (member) write     | a name must have
            KEY a write            | a is listed as read and as write
            KEYx b write           | this is not a public key
            ssh-ed25519 b write    | this is not a public key
            FIRST b write          | the key of b is already listed for a
            """)
    void aWrongLineIsNamedByItsNumber(final String line, final String reason) {
        final String text = ("FIRST a read\n" + line).replaceFirst("(?m)^KEY", OTHER.toString())
                .replaceAll("(?m)^FIRST", KEY.publicKey().toString());

        final String message =
                assertThrows(KeyException.class, () -> KeyList.parse(text)).getMessage();
        assertTrue(message.startsWith("line 2: " + reason), message);
    }

    @Test
    void aDamagedListIsRefusedOrReadBackAsItIsWritten() {
        final Random random = new Random(7);
        final String sound = KEY.publicKey() + " alpha member 2\n" + OTHER + " shop write\n";
        int refused = 0;
        for (int i = 0; i < 2000; i++) {
            final StringBuilder text = new StringBuilder(sound);
            text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(300));
            text.setLength(text.length() - random.nextInt(2) * random.nextInt(text.length()));
            final KeyList list;
            try {
                list = KeyList.parse(text.toString());
            } catch (final KeyException e) {
                refused++;
                continue;
            }
            assertEquals(list.keys(), KeyList.parse(list.toString()).keys());
        }
        assertTrue(refused > 1000 && refused < 2000, "refused " + refused);
    }

    @Test
    void eachRightIncludesTheLesserOnes() {
        assertEquals(List.of(Right.READ, Right.WRITE, Right.ADMIN),
                Stream.of(Right.values()).filter(Right.ADMIN::includes).toList());
    }
}
