package io.quorate.server.cli;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** The standard output of this process, which takes text in UTF-8 and binary values. */
public final class StandardOutput extends PrintWriter {
    private static final int FILE_TYPE = 0xF000;         // these are S_IFMT, S_IFIFO and S_IFSOCK
    private static final Set<Integer> PIPE_AND_SOCKET = Set.of(0x1000, 0xC000);
    private static final Pattern O_NONBLOCK = Pattern.compile("flags:\\s*\\d*[4-7]\\d{3}\\b");

    private final PrintStream stream;
    private final BooleanSupplier isTerminal;

    /** Writes to {@code stream}, which must be this process's standard output. */
    public StandardOutput(final PrintStream stream) {
        this(stream, StandardOutput::isTerminal);
    }

    public StandardOutput(final PrintStream stream, final BooleanSupplier isTerminal) {
        super(stream, true, StandardCharsets.UTF_8);
        this.stream = stream;
        this.isTerminal = isTerminal;
    }

    /** Prints a value and a line break. Pipes and files get the exact bytes; terminals get text. */
    void printValue(final byte[] value) {
        if (Printable.isPlainText(value) || !isTerminal.getAsBoolean()) {
            flush();
            stream.writeBytes(value);
            println();
        } else {
            println(Printable.line(value));
        }
    }

    /**
     * Whether output was lost that somebody wanted. A pipe's reader may end early, as {@code head}
     * does, but a pipe that does not block also refuses output while it is full.
     */
    public boolean isTruncated() {
        try {
            return checkError() && (!PIPE_AND_SOCKET.contains(
                    (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE)
                    || O_NONBLOCK.matcher(Files.readString(Path.of("/proc/self/fdinfo/1"))).find());
        } catch (final IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** Asks a shell, because the JDK's console also depends on standard input. */
    @SuppressWarnings("SystemConsoleNull")      // in JDK 25 it is null again without a terminal
    private static boolean isTerminal() {
        try {
            return new ProcessBuilder("/bin/sh", "-c", "test -t 1").redirectOutput(Redirect.INHERIT)
                    .start().onExit().join().exitValue() == 0;
        } catch (final IOException noShell) {
            final Console console = System.console();
            return console != null && console.isTerminal();
        }
    }
}
