package io.quorate.server;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** The standard output of this process, which takes text in UTF-8 and binary values. */
public final class StandardOutput extends PrintWriter {
    private final PrintStream stream;
    private final BooleanSupplier isTerminal;

    /** Writes to {@code stream}, which must be this process's standard output. */
    public StandardOutput(final PrintStream stream) {
        this(stream, StandardOutput::isTerminal);
    }

    StandardOutput(final PrintStream stream, final BooleanSupplier isTerminal) {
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

    /** Asks a shell, because the JDK's console also depends on standard input. */
    @SuppressWarnings("SystemConsoleNull")      // Console.isTerminal() needs JDK 22
    private static boolean isTerminal() {
        try {
            return new ProcessBuilder("/bin/sh", "-c", "test -t 1").redirectOutput(Redirect.INHERIT)
                    .start().onExit().join().exitValue() == 0;
        } catch (final IOException noShell) {
            return System.console() != null;
        }
    }
}
