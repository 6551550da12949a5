package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.frames.Crc32c;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Loses or changes bytes in the file with term and vote. */
class HardStateFileTest {
    private static final int SLOT = 4 << 10;
    private static final int LENGTH = HardState.lengthOf(HardState.VERSION);
    private static final PageCacheId BOOT = new PageCacheId(new UUID(1, 2), 7);

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void makeFile() throws IOException {
        file = directory.resolve("hard-state");
        final HardState state = new HardState();
        state.setOwner(77, 2, 4711, "test");
        HardStateSlots.create(file, state);
    }

    private HardStateFile open() throws IOException {
        return open(Durability.FSYNC);
    }

    private HardStateFile open(final Durability durability) throws IOException {
        return new HardStateFile(file, durability, 2, () -> {});
    }

    private byte[] store(final Durability durability, final long term) throws IOException {
        try (HardStateFile votes = open(durability)) {
            votes.startRun(BOOT, 0);
            votes.store(term, 3, term * 10);
        }
        return Files.readAllBytes(file);
    }

    private void assertTerm(final long term) throws IOException {
        try (HardStateFile votes = open()) {
            assertEquals(term, votes.term());
            assertEquals(3, votes.votedFor());
            assertEquals(term * 10, votes.promiseNs());
            assertEquals(4711, votes.identity());
            assertEquals(77, votes.state().clusterId);
            assertEquals(2, votes.state().memberId);
            assertEquals("test", votes.state().storageName());
            assertEquals(BOOT.boot(), votes.state().bootId);
        }
    }

    @ParameterizedTest
    @EnumSource(value = Durability.class, names = "MEMORY", mode = EnumSource.Mode.EXCLUDE)
    void aFlippedBitInOneSlotIsRepairedFromTheOther(final Durability durability)
            throws IOException {
        final byte[] whole = store(durability, 9);
        for (int slot = 0; slot < 2; slot++) {
            for (int at = 0; at < LENGTH; at++) {
                final byte[] damaged = whole.clone();
                flip(damaged, slot * SLOT + at);
                Files.write(file, damaged);
                assertTerm(9);
            }
        }
    }

    @Test
    void aFlippedBitInBothSlotsIsRefused() throws IOException {
        final byte[] whole = store(Durability.FSYNC, 9);
        for (int at = 0; at < LENGTH; at++) {
            final byte[] damaged = whole.clone();
            flip(damaged, at);
            flip(damaged, SLOT + (at + 31) % LENGTH);
            Files.write(file, damaged);
            final StorageException refusal = assertThrows(StorageException.class, this::open);
            assertTrue(refusal.getMessage().contains(file.toString()), refusal.getMessage());
            assertEquals(0, Arrays.compare(damaged, Files.readAllBytes(file)));
        }
    }

    @Test
    void aFileOfANewerVersionIsRefusedAsNewerNotAsDamaged() throws IOException {
        final byte[] whole = store(Durability.FSYNC, 9);
        whole[7] = HardState.NEWEST_VERSION + 1;
        whole[SLOT + 7] = HardState.NEWEST_VERSION + 1;
        Files.write(file, whole);
        final StorageException refusal = assertThrows(StorageException.class, this::open);
        assertTrue(refusal.getMessage().contains("newer version of Quorate, with format 10"),
                refusal.getMessage());
        assertEquals(0, Arrays.compare(whole, Files.readAllBytes(file)));
    }

    @ParameterizedTest
    @EnumSource(value = Durability.class, names = "MEMORY", mode = EnumSource.Mode.EXCLUDE)
    void theMarkOfTheUpgradeRaisesTheVersionOfBothSlotsForGood(final Durability durability)
            throws IOException {
        assertEquals(List.of(4, 4), versions(store(durability, 9)));
        try (HardStateFile votes = open(durability)) {
            votes.startRun(BOOT, 0);
            Await.until("the mark is durable", () -> votes.markUpgraded(5));
            assertEquals(List.of(6, 6), versions(Files.readAllBytes(file)));
        }
        assertTerm(9);
        assertEquals(List.of(6, 6), versions(store(durability, 10)));
        assertTerm(10);
    }

    @ParameterizedTest
    @EnumSource(value = Durability.class, names = "MEMORY", mode = EnumSource.Mode.EXCLUDE)
    void aFurtherUpgradeRaisesTheVersionAgainAndAnEarlierOneNeverLowersIt(
            final Durability durability) throws IOException {
        try (HardStateFile votes = open(durability)) {
            votes.startRun(BOOT, 0);
            Await.until("the first mark", () -> votes.markUpgraded(5));
            assertEquals(List.of(6, 6), versions(Files.readAllBytes(file)));
            Await.until("the second mark", () -> votes.markUpgraded(6));
            assertTrue(votes.markUpgraded(5));
            assertEquals(List.of(7, 7), versions(Files.readAllBytes(file)));
            Await.until("the third mark", () -> votes.markUpgraded(7));
            Await.until("the fourth mark", () -> votes.markUpgraded(8));
            assertThrows(IllegalArgumentException.class, () -> votes.markUpgraded(9));
        }
        assertEquals(List.of(9, 9), versions(store(durability, 10)));
        assertTerm(10);
    }

    @Test
    void noChangeOfTheVersionFieldTurnsOneVersionIntoAnother() {
        for (final int version : List.of(4, 6, 7)) {
            final HardState state = new HardState();
            state.version = version;
            final UnsafeBuffer slot = new UnsafeBuffer(new byte[SLOT]);
            slot.putBytes(0, state.encode(), 0, HardState.LENGTH);
            for (int other = 0; other < 256; other++) {
                slot.putByte(7, (byte) other);
                assertEquals(other == version, HardState.read(slot, 0) != null, "as " + other);
            }
        }
    }

    @Test
    void anAcceptedLossMovesToATermFarAboveEveryKnownTerm() throws IOException {
        store(Durability.PAGE_CACHE, 999);
        final long first = acceptLoss(5);
        final long second = acceptLoss(5);
        final long third = acceptLoss(second + 5_000_000_001L);
        final List<Long> steps = List.of(first, second - first, third - second - 5_000_000_000L);
        assertTrue(steps.stream().allMatch(step -> step > 2_000), "" + steps);

        store(Durability.PAGE_CACHE, third + 1_500);
        try (HardStateFile votes = open()) {
            assertEquals(third, votes.lossTerm());
        }
    }

    private long acceptLoss(final long termOfTheLog) throws IOException {
        try (HardStateFile votes = open()) {
            votes.raiseTermAfterLoss(termOfTheLog);
        }
        try (HardStateFile votes = open()) {
            assertEquals(0, votes.votedFor());
            assertEquals(votes.term(), votes.lossTerm());
            return votes.term();
        }
    }

    @Test
    void aDamagedLossTermOfAnOlderBuildCountsAsTheHighestThatItCanHaveBeen() throws IOException {
        final long term = LossTermFile.blockOf(acceptLoss(5));
        final byte[] whole = store(Durability.FSYNC, term + 2_756);
        Arrays.fill(whole, 288, SLOT, (byte) 0);
        Arrays.fill(whole, SLOT + 288, 2 * SLOT, (byte) 0);
        Files.write(file, whole);
        final Path lossTerm = directory.resolve(LossTermFile.FILE);
        Files.writeString(lossTerm, "0" + Files.readString(lossTerm).substring(1));
        try (HardStateFile votes = open()) {
            assertEquals(term + 2_499, votes.lossTerm());
        }
    }

    @Test
    void theMountOfTheLastRunSurvivesAFlippedBitButNotARunOfAnOlderBuild() throws IOException {
        final byte[] whole = store(Durability.PAGE_CACHE, 9);
        flip(whole, 256);
        Files.write(file, whole);
        final HardState state = HardStateSlots.read(file);
        assertEquals(BOOT.mount(), state.mountId);

        state.countOpening(Durability.PAGE_CACHE, BOOT);
        state.encode().getBytes(0, whole, 0, LENGTH);
        Files.write(file, whole);

        assertEquals(MountId.UNKNOWN,
                HardStateSlots.read(file).mountId);
    }

    @Test
    void aFileOfVersion5IsReadAndGetsTheNewLogFormatAtTheNextStart() throws IOException {
        final byte[] whole = store(Durability.FSYNC, 9);
        for (int at = 0; at < whole.length; at += SLOT) {
            final UnsafeBuffer state = new UnsafeBuffer(whole, at, LENGTH);
            state.putByte(7, (byte) 5);
            state.putInt(8, ~state.getInt(8));
        }
        Files.write(file, whole);
        assertTerm(9);
        try (HardStateFile votes = open()) {
            assertEquals(1, votes.state().logVersion());
            votes.startRun(BOOT, 0);
            assertTrue(votes.isFormat2());
        }
        assertEquals(List.of(6, 6), versions(Files.readAllBytes(file)));
    }

    private static List<Integer> versions(final byte[] whole) {
        return List.of((int) whole[7], (int) whole[SLOT + 7]);
    }

    @Test
    void aLogOfANewerFormatIsRefusedAsNewer() throws IOException {
        final byte[] whole = store(Durability.FSYNC, 9);
        for (int slot = 0; slot < 2; slot++) {
            whole[slot * SLOT + 68] = HardState.LOG_VERSION + 1;
            final UnsafeBuffer state = new UnsafeBuffer(whole, slot * SLOT, LENGTH);
            state.putInt(8, Crc32c.of(state, 12, LENGTH - 12), LITTLE_ENDIAN);
        }
        Files.write(file, whole);
        final StorageException refusal = assertThrows(StorageException.class, this::open);
        assertTrue(refusal.getMessage().contains("newer version of Quorate, with a log of format"),
                refusal.getMessage());
    }

    @Test
    void recordingTheLogsEndDelaysNoVote() throws IOException {
        try (HardStateFile votes = open()) {
            votes.startRun(BOOT, 0);
            votes.onSegment(7, 4711);
            assertTrue(votes.isDurable());
        }
        try (HardStateFile votes = open()) {
            assertEquals(7, votes.state().newestSegment);
            assertEquals(4711, votes.state().keptIndex);
        }
    }

    private static void flip(final byte[] bytes, final int at) {
        bytes[at] = (byte) (bytes[at] ^ 0x10);
    }

    /** The first slot is written first: if only that one holds the new vote, none was sent. */
    @Test
    void aWriteTornAtAnyByteLeavesTheOldVoteOrTheNew() throws IOException {
        final byte[] before = store(Durability.FSYNC, 9);
        final byte[] after = store(Durability.FSYNC, 10);
        for (int slot = 0; slot < 2; slot++) {
            for (int at = 0; at <= LENGTH; at++) {
                final byte[] torn = slot == 0 ? before.clone() : after.clone();
                System.arraycopy(after, slot * SLOT, torn, slot * SLOT, at);
                System.arraycopy(before, slot * SLOT + at, torn, slot * SLOT + at, SLOT - at);
                Files.write(file, torn);
                assertTerm(slot == 0 && at < LENGTH && isTorn(torn, before) ? 9 : 10);
            }
        }
    }

    private static boolean isTorn(final byte[] torn, final byte[] before) {
        return Arrays.equals(torn, before) || HardState.read(new UnsafeBuffer(torn), 0) == null;
    }

    @Test
    void aDamagedSlotIsRepairedByTheNextOpening() throws IOException {
        final byte[] damaged = store(Durability.FSYNC, 9);
        Arrays.fill(damaged, 0, SLOT, (byte) 0);
        Files.write(file, damaged);
        final byte[] mended = store(Durability.FSYNC, 10);
        Arrays.fill(mended, SLOT, 2 * SLOT, (byte) 0);
        Files.write(file, mended);
        assertTerm(10);
    }

    @Test
    void theLayoutIsFixed() throws IOException {
        final byte[] bytes = Arrays.copyOf(store(Durability.PAGE_CACHE, 5), LENGTH);
        assertEquals("51554f5241544504" + "04735cfd" + "02000000" + "0300000000000000"
                + "4d00000000000000" + "6712000000000000" + "01000000" + "03000000"
                + "0500000000000000" + "3200000000000000" + "0100000001000000"
                + "0100000000000000" + "0200000000000000" + "74657374000000000000000000000000"
                + "00000000" + "00000000" + "0000000000000000" + "0000000000000000"
                + "0000000000000000",
                HexFormat.of().formatHex(bytes));
    }
}
