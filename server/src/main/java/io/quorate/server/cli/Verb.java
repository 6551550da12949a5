package io.quorate.server.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command of {@code quorate}: has {@code --help}, prints, returns an {@link ExitCode}. */
public abstract class Verb implements Callable<Integer> {
    /** What picocli knows of this command: its parser, and the words that were typed. */
    @Spec
    protected CommandSpec spec;

    @Option(names = "--help", usageHelp = true, description = "Shows this help and exits.")
    boolean isHelp;

    /** The words that were typed after {@code quorate}, this command's name among them. */
    protected final List<String> typed() {
        return List.copyOf(spec.commandLine().getParseResult().originalArgs());
    }

    /** Where answers are printed. */
    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
