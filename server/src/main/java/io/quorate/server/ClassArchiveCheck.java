package io.quorate.server;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** Says once that the JVM has refused the archive of classes that the launcher gave it. */
final class ClassArchiveCheck {
    /** A file whose presence makes the launcher leave the archive out with these JVM options. */
    private static final String MARK = "quorate.archive.refused";

    private ClassArchiveCheck() {
    }

    static void run(final PrintWriter err) {
        run(System.getProperty(MARK), System.getProperty("java.vm.info", ""), err);
    }

    /** Warns if the JVM has rejected the class archive; a marker file prevents repeats. */
    static void run(final String mark, final String jvmInfo, final PrintWriter err) {
        if (mark == null || jvmInfo.contains("sharing")) {
            return;
        }
        err.println("quorate: this JVM's options do not match the class archive in "
                + Path.of(mark).getParent() + ", so it starts without the archive; this affects"
                + " only the startup time");
        try {
            Files.createFile(Path.of(mark));
        } catch (final IOException e) {
            err.println("  set QUORATE_CLASS_ARCHIVE=off to silence this message");
        }
    }
}
