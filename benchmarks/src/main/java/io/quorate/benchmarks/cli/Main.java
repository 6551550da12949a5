package io.quorate.benchmarks.cli;

import io.quorate.server.cli.StandardOutput;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * The main class of {@code benchmarks.jar}: runs one of Quorate's commands, or JMH's command line.
 */
public final class Main {
    private Main() {
    }

    /** Exits with 0 when all went well, 1 when something failed, and 2 for bad input. */
    public static void main(final String[] arguments) {
        System.exit(new Quorate(new StandardOutput(System.out),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8)).run(arguments));
    }
}
