package io.quorate.studies;

import io.quorate.benchmarks.cli.Quorate;
import io.quorate.server.cli.StandardOutput;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Runs {@code quorate-studies.jar}: the suite's verbs, and those of the studies. */
public final class Main {
    private Main() {
    }

    /** Exits with 0 when all went well, 1 when something failed, and 2 for bad input. */
    public static void main(final String[] arguments) {
        System.exit(quorate(new StandardOutput(System.out),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8)).run(arguments));
    }

    static Quorate quorate(final PrintWriter out, final PrintWriter err) {
        return new Quorate(out, err, new PaperCommand(), new SelfTestCommand(),
                new DetectorsCommand());
    }
}
