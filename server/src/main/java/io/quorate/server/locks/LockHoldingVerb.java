package io.quorate.server.locks;

import io.quorate.JvmFlags;
import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.LockLostException;
import io.quorate.locks.Session;
import io.quorate.locks.SessionLostException;
import io.quorate.server.cli.AnyText;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Durations;
import io.quorate.server.cli.Printable;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A verb that runs a command while its session holds a lock, and exits as the command does. */
abstract class LockHoldingVerb extends ClientVerb {
    /** Instead of 1, with which most commands fail. env(1) and timeout(1) use this code too. */
    private static final int OWN_FAILURE = 125;

    @Parameters(index = "0", paramLabel = "NAME", description = "The lock's name: any text.")
    String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND",
            parameterConsumer = Rest.class,
            description = "The command to run, after --. It gets its fencing token in"
            + " QUORATE_TOKEN.")
    private List<String> command;

    @Option(names = "--session", paramLabel = "TIME", defaultValue = "10s",
            description = "The session timeout: the cluster frees the lock if it does not hear from"
            + " this process for that long. Default: 10s.")
    private String sessionTimeout;

    @Option(names = "--owner", paramLabel = "TEXT", parameterConsumer = AnyText.class,
            description = "The owner name that others see. Default: host name and process id.")
    private String owner;

    private int exitCode;

    /** Runs the command under the lock, and returns its exit code. */
    abstract int hold(QuorateClient client, Session session, LockGuardedProcess child,
            CommandOutput out) throws InterruptedException;

    @Override
    protected final void run(final ClusterAccess cluster, final CommandOutput out) {
        final Duration timeout = Durations.parse(sessionTimeout);
        final ClusterAccess shard = cluster.ofKey(name);
        try (JobGuard guard = new JobGuard(endSessionCommand(shard), out)) {
            exitCode = holdInSession(shard, timeout, guard, out);
        } catch (final LockLostException e) {
            throw new CommandFailedException(CommandFailureCode.NOT_LOCKED, e.getMessage());
        } catch (final SessionLostException e) {
            throw new CommandFailedException(e.isUnanswered() ? CommandFailureCode.NO_LEADER
                    : CommandFailureCode.NOT_LOCKED, e.getMessage());
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
        out.set("exitCode", exitCode);
    }

    /** The session has no listener, because the end of this process is not the end of the work. */
    private int holdInSession(final ClusterAccess shard, final Duration timeout,
            final JobGuard guard, final CommandOutput out) {
        final LockGuardedProcess child = new LockGuardedProcess(
                new GuardedCommandStarter(command, name), guard, out);
        final ForwardedSignals signals = new ForwardedSignals(child, Thread.currentThread(), out);
        try (signals;
                QuorateClient client = shard.connectToLocks();
                Session session = Session.builder(client, owner == null ? usualOwner() : owner)
                        .timeout(timeout).withoutListener().onOpened(guard::setSession).open()) {
            return hold(client, session, child, out);
        } catch (final InterruptedException | CancellationException e) {
            return signals.exitCode();
        }
    }

    /** Takes over only those options of this JVM that open no port and write no file. */
    private List<String> endSessionCommand(final ClusterAccess shard) {
        final List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1"));
        words.addAll(JvmFlags.list());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(option -> option
                .matches("(-D(?!com.sun.management)|-Xmx|-XX:(SharedArchiveFile|AOTCache)=).*"))
                .forEach(words::add);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"),
                client().mainClass().getName(),
                "client", client().file().toAbsolutePath().toString(), "sessions",
                "--shard=" + shard.shardNumber(), "--force", "--end="));
        return words;
    }

    /** The lock's name for a message. */
    final String quotedName() {
        return "'" + Printable.line(name) + "'";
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
    protected final int exitCodeWhenDone() {
        return exitCode;
    }

    @Override
    protected final int exitCodeOf(final CommandFailureCode failure) {
        return failure == CommandFailureCode.FAILED ? OWN_FAILURE : failure.exitCode();
    }

    /** Takes all words from the command's first on, so that its options stay its own. */
    static final class Rest implements IParameterConsumer {
        @Override
        public void consumeParameters(final Stack<String> unread, final ArgSpec command,
                final CommandSpec verb) {
            command.setValue(List.copyOf(unread.reversed()));
            unread.clear();
        }
    }
}
