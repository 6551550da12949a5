package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Looks devices up in a sysfs that is made of plain files. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class MountIdTest {
    /** Major 259 and minor 300, as Linux encodes them. */
    private static final long DEVICE = 0x11_032C;

    @TempDir
    private Path sys;

    private void attach() throws IOException {
        Files.createSymbolicLink(Files.createDirectories(sys.resolve("dev/block"))
                .resolve("259:300"), Path.of("../../devices/block/nvme0n1/nvme0n1p1"));
    }

    @Test
    void aVolumeThatIsMountedAgainHasAnotherId() throws IOException {
        attach();
        final Path mounted = Files.createDirectories(sys.resolve("fs/xfs/nvme0n1p1"));
        final long first = MountId.ofDevice(DEVICE, sys);
        assertNotEquals(MountId.UNKNOWN, first);
        assertEquals(first, MountId.ofDevice(DEVICE, sys));

        Files.move(mounted, sys.resolve("unmounted"));
        Files.createDirectory(mounted);

        assertNotEquals(first, MountId.ofDevice(DEVICE, sys));
    }

    @Test
    void aHiddenDeviceAndAnotherFileSystemHaveNoId() throws IOException {
        assertEquals(MountId.UNKNOWN, MountId.ofDevice(DEVICE, sys));
        attach();
        assertEquals(MountId.UNKNOWN, MountId.ofDevice(DEVICE, sys));
    }

    @Test
    void aDirectoryHasTheSameIdBeforeItExists() {
        assertEquals(MountId.of(sys), MountId.of(sys.resolve("member/log")));
    }
}
