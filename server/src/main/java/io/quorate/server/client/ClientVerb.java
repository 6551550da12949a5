package io.quorate.server.client;

import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.StandardOutput;
import io.quorate.server.cli.Version;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * An action of {@code quorate client FILE}. A subclass declares its words with picocli, and is
 * listed in {@code ClientCommand}. It gets {@code --help}, {@code --timeout}, {@code --json} and
 * the exit codes from here.
 */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class,
        synopsisHeading = "%nUsage: ")
public abstract class ClientVerb implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String PARTLY_DONE = "that error is about the last step; earlier steps of"
            + " this command may have taken effect";

    @Spec
    private CommandSpec spec;

    /**
     * Performs the action, and gives its result to {@code out} as text and as JSON.
     *
     * @throws CommandFailedException  if the action has failed, or its answer is negative
     * @throws BadInputException if the arguments do not fit the cluster
     */
    protected abstract void run(ClusterAccess cluster, CommandOutput out);

    /** Returns the timeout that applies if {@code --timeout} is not given. */
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    /** Whether the verb fails if its output is lost. A change that was made must not fail. */
    protected boolean isOutputTheResult() {
        return false;
    }

    /** The exit code after {@link #run} has returned. */
    protected int exitCodeWhenDone() {
        return ExitCode.OK;
    }

    /** The exit code after {@link #run} has thrown. */
    protected int exitCodeOf(final CommandFailureCode failure) {
        return failure.exitCode();
    }

    @Override
    public final Integer call() {
        final ClientOptions client = client();
        client.requireFile();
        final CommandLine line = spec.commandLine();
        final CommandOutput out = new CommandOutput(line.getOut(), line.getErr(), client.isJson());
        try {
            run(client.cluster(usualTimeout()), out);
            out.endAsDone();
            if (line.getOut() instanceof StandardOutput standard && standard.isTruncated()) {
                out.note("quorate: cannot write the whole answer to standard output; is its disk"
                        + " full, or is it a non-blocking pipe?");
                return isOutputTheResult() ? ExitCode.FAILED : exitCodeWhenDone();
            }
            return exitCodeWhenDone();
        } catch (final RuntimeException e) {
            final CommandFailureCode failure = out.codeOf(e);
            final boolean deniesEarlierSteps = failure != CommandFailureCode.of(e);
            out.endAsFailed(failure,
                    deniesEarlierSteps ? e.getMessage() + "; " + PARTLY_DONE : e.getMessage());
            new CommandRunner(line.getOut(), line.getErr(), UnaryOperator.identity()).report(e);
            if (deniesEarlierSteps) {
                out.note(PARTLY_DONE);
            }
            return exitCodeOf(failure);
        }
    }

    /** Returns the parent command, which holds the cluster file and the common options. */
    protected final ClientOptions client() {
        CommandSpec parent = spec.parent();
        while (!(parent.userObject() instanceof ClientOptions)) {
            parent = parent.parent();
        }
        return (ClientOptions) parent.userObject();
    }
}
