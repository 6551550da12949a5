package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers")
class RebootCheckByClocksTest {
    private static final PageCacheId NO_BOOT_ID = new PageCacheId(HostBootId.UNKNOWN, 7);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long BOOTED = 1_790_000_000 * SECOND;
    private static final RebootCheckByClocks FIRST = new RebootCheckByClocks(50 * SECOND, BOOTED);
    private static final RebootCheckByClocks LATER = new RebootCheckByClocks(90 * SECOND, BOOTED
            + 2_000);

    private final HardState state = new HardState();
    private Path hardState;

    @BeforeEach
    void recordARun(@TempDir final Path directory) throws IOException {
        hardState = Files.createFile(directory.resolve("hard-state"));
        state.countOpening(Durability.PAGE_CACHE, NO_BOOT_ID);
        FIRST.record(hardState, state);
    }

    @Test
    void theSameTimeOfBootProvesTheSameBoot() {
        assertTrue(LATER.isBootOfLastRun(hardState, state));
        assertFalse(new RebootCheckByClocks(90 * SECOND, BOOTED + 60 * SECOND)
                .isBootOfLastRun(hardState, state));
    }

    @Test
    void clocksThatBeginAlikeAtEachBootProveNothing() {
        assertFalse(new RebootCheckByClocks(40 * SECOND, BOOTED).follows(FIRST));
        assertFalse(new RebootCheckByClocks(90 * SECOND, 0)
                .follows(new RebootCheckByClocks(50 * SECOND, 0)));
    }

    @Test
    void theRecordOfAnEarlierRunProvesNothing() {
        state.countOpening(Durability.PAGE_CACHE, NO_BOOT_ID);
        assertFalse(LATER.isBootOfLastRun(hardState, state));
    }

    @Test
    void theRecordProvesNothingForACopy() throws IOException {
        Files.move(Files.copy(hardState, hardState.resolveSibling("copy")), hardState,
                StandardCopyOption.REPLACE_EXISTING);
        assertFalse(LATER.isBootOfLastRun(hardState, state));
    }

    @Test
    void aRecordThatWasNotWrittenBackProvesNothing() throws IOException {
        Files.write(hardState.resolveSibling(RebootCheckByClocks.FILE), new byte[40]);
        assertFalse(LATER.isBootOfLastRun(hardState, state));
    }
}
