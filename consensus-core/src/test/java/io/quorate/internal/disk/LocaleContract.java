package io.quorate.internal.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.frames.EntryType;
import io.quorate.port.Durability;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a storage have the same names in every locale, and older names are found. */
@Isolated("sets the default locale")
public abstract class LocaleContract {
    private static final long CLUSTER = 77;
    private static final int ENTRIES = 200;              // fill several segments
    private static final int ENTRY_BYTES = 1000;
    private static final char ARABIC_ZERO = '\u0660';
    private static final char PERSIAN_ZERO = '\u06f0';

    @TempDir
    private Path directory;

    /** The factory under test. */
    protected abstract StorageFactory factory();

    @ParameterizedTest
    @ValueSource(strings = {"ar-EG", "fa-IR"})
    void aLocaleWithDigitsOfItsOwnChangesNoName(final String tag) throws IOException {
        final Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(tag));
        try {
            write();
            assertAsciiNames();
            assertOpensWhole();
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @ParameterizedTest
    @ValueSource(chars = {ARABIC_ZERO, PERSIAN_ZERO})
    void aDirectoryThatWasWrittenWithOtherDigitsOpensWhole(final char zero) throws IOException {
        write();
        localize(list("log"), zero);
        localize(list("snapshots"), zero);

        assertOpensWhole();
        assertAsciiNames();
    }

    @Test
    void aLogThatWasContinuedWithOtherDigitsOpensWhole() throws IOException {
        write();
        final List<Path> segments = list("log");
        localize(segments.subList(1, segments.size()), ARABIC_ZERO);

        assertOpensWhole();
    }

    @Test
    void filesOfAHistoryThatWasAbandonedAreNotRead() throws IOException {
        write();
        localize(list("log"), ARABIC_ZERO);
        localize(list("snapshots"), ARABIC_ZERO);
        final Path aside = Files.move(directory.resolve("log"), directory.resolve("old-log"));
        final Path snapshots =
                Files.move(directory.resolve("snapshots"), directory.resolve("old-snapshots"));
        Files.createDirectory(directory.resolve("log"));
        try (Storage storage = factory().openDespiteLoss(settings())) {
            append(storage);
        }
        Files.delete(directory.resolve("snapshots"));
        Files.move(snapshots, directory.resolve("snapshots"));
        for (final Path old : list("old-log")) {
            Files.move(old, directory.resolve("log").resolve(aside.relativize(old)));
        }

        try (Storage storage = factory().open(settings())) {
            assertEquals(1, storage.log().lastIndex());
            assertNull(storage.snapshots().newest());
        }
    }

    private StorageFactory.Settings settings() {
        return new StorageFactory.Settings(directory, CLUSTER, 1, Durability.PAGE_CACHE, true,
                64 << 10, 1 << 10);
    }

    private void write() {
        try (Storage storage = factory().open(settings())) {
            for (int i = 0; i < ENTRIES; i++) {
                append(storage);
            }
            final UnsafeBuffer bytes = new UnsafeBuffer(SnapshotBytes.of(CLUSTER, 10, 1, 100, 1));
            Await.until("the snapshot store", storage.snapshots()::isReady);
            final SnapshotWriter writer = storage.snapshots().begin(10, 1);
            assertEquals(bytes.capacity(), writer.offer(bytes, 0, bytes.capacity()));
            writer.finish();
            Await.until("the snapshot", () -> writer.state() == SnapshotWriter.State.DURABLE);
        }
    }

    private static void append(final Storage storage) {
        Await.until("room in the log", () -> storage.log().hasRoom(2 * ENTRY_BYTES));
        storage.log().append(1, EntryType.COMMAND, new UnsafeBuffer(new byte[ENTRY_BYTES]), 0,
                ENTRY_BYTES);
        storage.log().endBatch();
    }

    private void assertOpensWhole() {
        try (Storage storage = factory().open(settings())) {
            assertEquals(1, storage.log().firstIndex());
            assertEquals(ENTRIES, storage.log().lastIndex());
            assertEquals(10, storage.snapshots().newest().lastIndex());
        }
    }

    private void assertAsciiNames() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.map(file -> directory.relativize(file).toString())
                    .forEach(name -> assertTrue(US_ASCII.newEncoder().canEncode(name), name));
        }
    }

    /** Renames by URIs, which can name any file whatever the character set of this process. */
    private static void localize(final List<Path> files, final char zero) throws IOException {
        for (final Path file : files) {
            final StringBuilder name = new StringBuilder();
            file.getFileName().toString().chars().forEach(letter -> name
                    .append((char) (Character.isDigit(letter) ? zero + letter - '0' : letter)));
            final URI uri = URI.create(file.getParent().toUri() + name.toString());
            Files.move(file, Path.of(URI.create(uri.toASCIIString())));
        }
    }

    private List<Path> list(final String name) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(name))) {
            return files.sorted().toList();
        }
    }
}
