package io.quorate.server;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.LockLostException;
import io.quorate.locks.Session;
import io.quorate.locks.SessionLostException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A verb that runs a command while its session holds a lock, and exits as the command does. */
abstract class LockHoldingVerb extends ClientVerb {
    /** A lost command gets half of the tenth by which the owner gives up before the cluster. */
    private static final int GRACES_PER_TIMEOUT = 20;

    @Parameters(index = "0", paramLabel = "NAME", description = "Any text.")
    String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND",
            description = "What to run, behind --. It finds its token in QUORATE_TOKEN.")
    private List<String> command;

    @Option(names = "--session", paramLabel = "TIME", defaultValue = "10s",
            description = "The silence after which the cluster frees the lock; 10s unless given.")
    private String sessionTimeout;

    @Option(names = "--owner", paramLabel = "TEXT",
            description = "What observers see; host and process id unless given.")
    private String owner;

    private int exitCode;

    /** Runs the command under the lock, and returns its exit code. */
    abstract int hold(Session session, LockGuardedProcess child, CommandOutput out)
            throws InterruptedException;

    @Override
    final void run(final ClusterAccess cluster, final CommandOutput out) {
        final Duration timeout = Durations.parse(sessionTimeout);
        final LockGuardedProcess child =
                new LockGuardedProcess(command, name, timeout.dividedBy(GRACES_PER_TIMEOUT));
        final Thread caller = Thread.currentThread();
        final ForwardedSignals signals = new ForwardedSignals(child, caller);
        // Shared links end with the process's pipes, so the command's guard is not outrun.
        try (signals;
                QuorateClient client = cluster.ofKey(name).connect();
                Session session = Session.builder(client, owner == null ? usualOwner() : owner)
                        .timeout(timeout).unshared(false).open()) {
            exitCode = hold(session, child, out);
        } catch (final InterruptedException e) {
            exitCode = signals.exitCode();
        } catch (final LockLostException | SessionLostException e) {
            throw new CommandFailedException(CommandFailureCode.NOT_LOCKED, e.getMessage());
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
        out.set("exitCode", exitCode);
    }

    private static String usualOwner() {
        final long pid = ProcessHandle.current().pid();
        try {
            return InetAddress.getLocalHost().getHostName() + ":" + pid;
        } catch (final UnknownHostException e) {
            return "process " + pid;
        }
    }

    @Override
    final int exitCodeWhenDone() {
        return exitCode;
    }
}
