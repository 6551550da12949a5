package io.quorate.golden;

import io.quorate.kv.KeyValue.Status;
import io.quorate.kv.KeyValueStore;
import java.nio.file.Path;

/** Continues a log of {@link OldStoreWriter} with the store whose limits end at the upgrade. */
final class StoreWriter {
    private StoreWriter() {
    }

    /** Takes {@code store-not-upgraded} or {@code store-upgraded}, and a folder. */
    public static void main(final String[] arguments) {
        try (GoldenMember member =
                GoldenMember.launch(Path.of(arguments[1]), new KeyValueStore())) {
            OldStoreWriter.putTooLongValues(member, "rolled", Status.FULL);
            if (arguments[0].equals("store-upgraded")) {
                member.await(member.node().upgrade());
                OldStoreWriter.putTooLongValues(member, "upgraded", Status.OK);
            }
        }
    }
}
