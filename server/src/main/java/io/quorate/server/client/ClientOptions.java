package io.quorate.server.client;

import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Durations;
import io.quorate.server.cli.Verb;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The FILE and the options that all actions of {@code quorate client} share. */
public abstract class ClientOptions extends Verb {
    // Optional for picocli, which would else refuse "quorate client put --help".
    @Parameters(index = "0", arity = "0..1", paramLabel = "FILE", hideParamSyntax = true,
            description = "The cluster's configuration.")
    private Path file;

    @Option(names = "--timeout", paramLabel = "TIME", scope = ScopeType.INHERIT,
            description = "How long to keep trying. Default: 1s for status; 3s for explain,"
            + " counters and report; 1m for members, found, upgrade and backup, and for a"
            + " snapshot to be written; otherwise 10s.")
    private String timeout;

    @Option(names = "--json", scope = ScopeType.INHERIT,
            description = "Prints the answer as one line of JSON.")
    private boolean isJson;

    /** Returns the main class with which an action starts another client in a new JVM. */
    public abstract Class<?> mainClass();

    /** Refuses a command line without FILE, as picocli does for other parameters. */
    protected final void requireFile() {
        if (file == null) {
            throw new ParameterException(spec.commandLine(), "Missing required parameter: 'FILE'");
        }
    }

    /**
     * Opens access to the cluster that FILE describes. Calls time out after {@code --timeout}, or
     * after {@code unlessGiven} without that option.
     */
    final ClusterAccess cluster(final Duration unlessGiven) {
        final ClusterAccess cluster = new ClusterAccess(file, timeout(unlessGiven));
        return timeout == null ? cluster.withTimeForHandshakes() : cluster;
    }

    /** Returns the value of {@code --timeout}, or {@code unlessGiven} without that option. */
    public final Duration timeout(final Duration unlessGiven) {
        if (timeout == null) {
            return unlessGiven;
        }
        final Duration given = Durations.parse(timeout);
        if (given.isZero()) {
            throw new BadInputException("--timeout " + timeout + " leaves no time for an answer;"
                    + " use at least 1s");
        }
        return given;
    }

    public final Path file() {
        return file;
    }

    public final boolean isJson() {
        return isJson;
    }
}
