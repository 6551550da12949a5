package io.quorate.results;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Recognizes a full disk in every language: the JDK passes on the C library's translated text. */
final class DiskFullErrors {
    private static final File DEVICE = new File("/dev/full");

    private DiskFullErrors() {
    }

    static boolean isCauseOf(final IOException error) {
        final String text = String.valueOf(error.getMessage());
        return text.matches(".*(No space left|quota exceeded).*")
                || translatedText().filter(text::contains).isPresent();
    }

    /** Learns the local text for a full disk, by a write to a device that always fails with it. */
    private static Optional<String> translatedText() {
        if (!DEVICE.exists()) {
            return Optional.empty();
        }
        try (OutputStream device = new FileOutputStream(DEVICE)) {
            device.write(0);
            return Optional.empty();
        } catch (final FileNotFoundException notOpened) {
            return Optional.empty();
        } catch (final IOException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}
