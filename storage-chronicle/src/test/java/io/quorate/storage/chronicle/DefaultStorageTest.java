package io.quorate.storage.chronicle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.Durability;
import io.quorate.port.StorageFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that name no storage: Chronicle was the default once, and its directories keep it. */
class DefaultStorageTest {
    @TempDir
    private Path directory;

    private NodeConfigBuilder settings(final int shards) {
        return NodeConfig.builder().cluster(1).member(1, "").transport("loopback")
                .directory(directory).set("shards", Integer.toString(shards));
    }

    private static void makeChronicle(final Path place) {
        new ChronicleStorageFactory().open(new StorageFactory.Settings(place, 1, 1,
                Durability.PAGE_CACHE, true, 256 << 10, 1 << 10)).close();
    }

    @Test
    void aNewDirectoryGetsTheMappedLog() {
        assertEquals("mapped", settings(1).build().disk().storage());
    }

    @Test
    void aDirectoryOfChronicleKeepsIt() {
        makeChronicle(directory);

        assertEquals("chronicle", settings(1).build().disk().storage());
    }

    @Test
    void aDirectoryWithShardsKeepsIt() {
        MemberDirectory.foundWithShards(directory, 2);
        makeChronicle(directory.resolve("shard-0"));

        assertEquals("chronicle", ShardConfig.of(settings(2).build(), 1).disk().storage());
    }

    @Test
    void aStorageThatIsNamedIsNotReplaced() {
        makeChronicle(directory);

        assertEquals("mapped", settings(1).set("storage", "mapped").build().disk().storage());
    }
}
