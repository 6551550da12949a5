package io.quorate.benchmarks.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/**
 * One of the user's own hosts, on which a {@link HostAgent} acts for this JVM. All requests use the
 * one connection that the constructor opens.
 */
final class SshHost implements Host, AutoCloseable {
    private static final int CHUNK_BYTES = 256 << 10;

    private final AgentConnection agent;
    private final SshTarget target;
    private final Path work;                             // the agent's own directory
    private final Map<Path, Path> directories = new ConcurrentHashMap<>();
    private final AtomicInteger names = new AtomicInteger();

    /** Logs in, and settles what the target leaves to the host. */
    SshHost(final SshTarget wanted) {
        agent = SshLogin.to(wanted);
        try {
            work = agent.call(() -> Path.of("").toAbsolutePath());
            final Path java =
                    agent.call(() -> Path.of(System.getProperty("java.home"), "bin", "java"));
            target = !wanted.copies().isEmpty() ? wanted : new SshTarget(wanted.name(),
                    wanted.options(), HostNetwork.address(agent, wanted),
                    work.getParent().toString(), java.toString(), work.toString(),
                    agent.call(() -> System.getenv("PATH")));
        } catch (final RuntimeException e) {
            agent.close();
            throw e;
        }
    }

    /** Returns the target with which further logins get the same choices and copies. */
    SshTarget target() {
        return target;
    }

    /** Prints a loss of the connection, as a client would only report that no member answers. */
    void printLoss() {
        agent.onLoss(reason -> System.err.println("quorate: " + reason));
    }

    @Override
    public String address() {
        return target.address();
    }

    @Override
    public List<String> command(final List<String> program) {
        return target.ssh(SshTarget.inAnyShell(program));
    }

    @Override
    public boolean isThisMachine() {
        return false;
    }

    @Override
    public <T> T call(final Task<T> task) {
        return agent.call(task);
    }

    /** Returns the time from a request to its reply, as for the order to kill a process. */
    long roundTripNs() {
        final long sentNs = System.nanoTime();
        AgentConnection.await(agent.request(AgentFrame.PING, new byte[0]));
        return System.nanoTime() - sentNs;
    }

    @Override
    public IntToLongFunction watch(final int count, final Task<IntToLongFunction> source) {
        final Integer number = call(() -> HostAgent.watch(count, source.run()));
        return number == null ? null : new RemoteCounters(agent, number);
    }

    @Override
    public Process start(final ProcessBuilder builder) {
        final Map<String, String> variables = new HashMap<>(builder.environment());
        variables.entrySet().removeIf(each -> each.getValue().equals(System.getenv(each.getKey())));
        final File log = builder.redirectOutput().file();
        return new RemoteProcess(agent, List.copyOf(builder.command()), variables,
                log == null ? null : log.toPath());
    }

    @Override
    public List<String> java(final List<String> flags, final Class<?> main,
            final List<String> arguments) {
        final List<String> all =
                Stream.concat(Stream.of("-Djava.io.tmpdir=" + work), flags.stream()).toList();
        final List<String> copy = List.copyOf(arguments);
        return call(() -> ChildProcess.java(all, main, copy));
    }

    @Override
    public List<Integer> freePorts(final int count) {
        final String address = address();
        return call(() -> HostNetwork.freePorts(address, count));
    }

    @Override
    public Path directory(final Path local) {
        final Path there = directories.computeIfAbsent(local.toAbsolutePath().normalize(),
                any -> work.resolve("directory-" + names.incrementAndGet()));
        return call(() -> Files.createDirectories(there));
    }

    @Override
    public Path copyOf(final Path local) {
        final Path copy = Path.of(target.copies(), CopiedFiles.name(local));
        if (call(() -> Files.exists(copy))) {
            return copy;
        }
        final Path part = work.resolve("part-" + names.incrementAndGet());
        for (final Path file : CopiedFiles.files(local)) {
            send(CopiedFiles.asOneFile(file), part.resolve(local.relativize(file)));
        }
        return call(() -> Files.move(part, copy));
    }

    private void send(final byte[] bytes, final Path file) {
        for (int from = 0; from == 0 || from < bytes.length; from += CHUNK_BYTES) {
            final byte[] chunk =
                    Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK_BYTES));
            call(() -> append(file, chunk));
        }
    }

    private static Path append(final Path file, final byte[] bytes) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.write(file, bytes, CREATE, APPEND);
    }

    /** Kills the processes that were started here, and waits until the host is clean. */
    @Override
    public void close() {
        agent.close();
    }
}
