package io.quorate.golden;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValue.Status;
import io.quorate.kv.KeyValueMachine;
import java.nio.file.Path;

/** Writes logs with puts that the store refused, as it was before wire version 5. */
final class OldStoreWriter {
    /** The limits of that store: its keys, and the bytes of a key with its value. */
    static final int KEYS_MAX = 65_536;
    static final int BYTES_MAX = 244;

    private OldStoreWriter() {
    }

    /** Takes {@code store-not-upgraded} or {@code store-full}, and a folder. */
    public static void main(final String[] arguments) {
        try (GoldenMember member =
                GoldenMember.launch(Path.of(arguments[1]), new KeyValueMachine())) {
            if (arguments[0].equals("store-full")) {
                overfill(member);
            } else {
                putTooLongValues(member, "old", Status.FULL);
            }
        }
    }

    /** Puts the longest value that fits, and then longer ones, which must get that status. */
    static void putTooLongValues(final GoldenMember member, final String prefix,
            final Status status) {
        final String kept = prefix + "/kept";
        expect(Status.OK, member, KeyValue.put(kept, longestValueOf(kept)));
        expect(status, member, KeyValue.cas(kept, longestValueOf(kept), "y".repeat(BYTES_MAX)));
        expect(status, member, KeyValue.put(kept, longestValueOf(kept) + "x"));
        expect(status, member, KeyValue.put(prefix + "/long", "z".repeat(BYTES_MAX)));
    }

    static String longestValueOf(final String key) {
        return "x".repeat(BYTES_MAX - key.length());
    }

    /** A snapshot has the first keys, because they would make a long log. */
    private static void overfill(final GoldenMember member) {
        for (int key = 0; key < KEYS_MAX; key++) {
            expect(Status.OK, member, KeyValue.put(new byte[] {(byte) (key >> 8), (byte) key},
                    new byte[0]));
        }
        member.takeSnapshot();
        expect(Status.FULL, member, KeyValue.put("refused", "x"));
        expect(Status.OK, member, KeyValue.delete("aa"));
        expect(Status.OK, member, KeyValue.put("last", "x"));
        expect(Status.FULL, member, KeyValue.put("refused too", "x"));
    }

    private static void expect(final Status status, final GoldenMember member,
            final byte[] command) {
        final Status actual = KeyValue.status(member.submit(command));
        if (actual != status) {
            throw new AssertionError("the release has answered " + actual + ", not " + status);
        }
    }
}
