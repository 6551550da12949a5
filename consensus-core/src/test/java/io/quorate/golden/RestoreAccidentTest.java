package io.quorate.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.backup.Backup;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.node.NodeConfig;
import io.quorate.port.Durability;
import io.quorate.storage.volume.ForgetfulVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the power before each step of a restore, and after its last. */
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers")
class RestoreAccidentTest {
    private static final String MEMBER = "new/parents/member";
    private static final int KEYS = 20;

    @TempDir
    private Path temp;

    private static NodeConfig config(final Path directory) {
        return GoldenMember.config(1, 1, "mapped", Durability.PAGE_CACHE, directory)
                .bootstrap(directory.endsWith("original")).build();
    }

    /** The builder keeps only the text of a path, which would bypass the volume. */
    private static NodeConfig on(final ForgetfulVolume volume) {
        final Path directory = volume.root().resolve(MEMBER);
        final NodeConfig plain = config(directory);
        final NodeConfig.Disk disk = new NodeConfig.Disk("mapped", directory, Durability.PAGE_CACHE,
                false, plain.disk().segmentBytes(), plain.disk().probeNs(), true);
        return new NodeConfig(plain.clusterId(), plain.memberId(), plain.members(), plain.roles(),
                plain.timing(), disk, plain.wire(), plain.limits(), plain.snapshots(),
                plain.health(), plain.threading(), plain.idle(), plain.seed(), plain.shards(),
                plain.keyring());
    }

    private Backup saveBackup() {
        final Backup backup = Backup.at(temp.resolve("backup"));
        final NodeConfig original = config(temp.resolve("original"));
        try (GoldenMember member = GoldenMember.launch(original);
                QuorateClient client = QuorateClient.connect(original)) {
            member.put(1, KEYS);
            final CompletableFuture<?> saved =
                    CompletableFuture.runAsync(() -> backup.save(client));
            member.runUntil(saved::isDone);
            saved.join();
        }
        return backup;
    }

    @Test
    void aRestoreIsNotBegunOrMarkedAsUnfinishedOrWhole() throws IOException {
        final Backup backup = saveBackup();
        final Random random = new Random(1);
        final List<ForgetfulVolume> left = new ArrayList<>();
        try (ForgetfulVolume volume = new ForgetfulVolume(temp)) {
            volume.observe(step -> left.add(volume.withoutPageCache(random, 0.5)));
            backup.restore(List.of(on(volume)));
            assertTrue(left.size() > 50, "steps: " + left.size());
            for (final ForgetfulVolume cut : left) {
                final Path directory = cut.root().resolve(MEMBER);
                if (Files.exists(directory) && !cut.files(directory).isEmpty()
                        && !Files.exists(MemberDirectory.restoreMarker(directory))) {
                    assertWhole(cut);
                }
            }
            left.add(volume.withoutPageCache(random, 0));
            assertWhole(left.get(left.size() - 1));
        } finally {
            CloseHelper.closeAll(left);
        }
    }

    private static void assertWhole(final ForgetfulVolume volume) {
        try (GoldenMember member = GoldenMember.launch(config(volume.root().resolve(MEMBER)))) {
            assertEquals(GoldenMember.value(KEYS), member.get(KEYS));
        }
    }
}
