package io.quorate.internal.os;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class MountsTest {
    private static String line(final Object point, final String type) {
        return "36 35 98:0 / " + point.toString().replace(" ", "\\040")
                + " rw,noatime shared:1 - " + type + " /dev/vda rw\n";
    }

    @Test
    void theDeepestAndNewestMountDecidesWhetherAPathIsCopiedOnWrite(@TempDir final Path temporary)
            throws IOException {
        final Path top = temporary.toRealPath();
        final Path disk = Files.createDirectory(top.resolve("my disk"));
        final Path beside = Files.createDirectory(top.resolve("my disk 2"));
        final Mounts mounts =
                new Mounts(line(disk, "ext4") + line(disk, "xfs") + line("/", "ext4"));

        assertTrue(mounts.isCopiedOnWrite(disk.resolve("not/there/yet")));
        assertTrue(mounts.isCopiedOnWrite(Files.createSymbolicLink(top.resolve("link"), disk)));
        assertFalse(mounts.isCopiedOnWrite(beside));
        assertTrue(mounts.isMountPoint(disk));
        assertFalse(mounts.isMountPoint(beside));
    }
}
