package io.quorate.tools;

import io.quorate.benchmarks.cli.Quorate;
import io.quorate.server.cli.StandardOutput;
import io.quorate.tools.endure.EndureCommand;
import io.quorate.tools.gate.GateCommand;
import io.quorate.tools.history.ClientHistoryCommand;
import io.quorate.tools.publish.PublishCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The main class of {@code quorate-tools.jar}: the suite's verbs, and those for its authors. */
public final class Main {
    private Main() {
    }

    /** Exits with 0 when all went well, 1 when something failed, and 2 for bad input. */
    public static void main(final String[] arguments) {
        System.exit(commandLine(new StandardOutput(System.out),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8)).run(arguments));
    }

    /** Returns a command line that can run one command. */
    public static Quorate commandLine(final PrintWriter out, final PrintWriter err) {
        return new Quorate(out, err, new GateCommand(Main.class), new PublishCommand(),
                new EndureCommand(),
                new ClientHistoryCommand());
    }
}
