package io.quorate.benchmarks.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A network namespace without a name. An idle process holds it, and that process reads from a pipe
 * of this JVM. However this JVM ends, the pipe closes, and the kernel removes the namespace with
 * its links once no other process runs in it.
 */
final class NetworkNamespace implements AutoCloseable {
    private static final String READY = "ready";

    private final Process holder;
    private final boolean hasUserNamespace;

    private NetworkNamespace(final List<String> unshare, final boolean hasUserNamespace)
            throws IOException {
        this.hasUserNamespace = hasUserNamespace;
        final List<String> command = new ArrayList<>(unshare);
        command.addAll(List.of("sh", "-c", "echo " + READY + "; exec cat"));
        holder = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String answer = holder.inputReader(StandardCharsets.UTF_8).readLine();
        if (!READY.equals(answer)) {
            close();
            throw new IOException(answer == null ? "unshare ended without a message" : answer);
        }
    }

    /** Creates a namespace. Without the privilege for that, it creates a user namespace too. */
    static NetworkNamespace create() throws IOException {
        final String unshare = program("unshare", "util-linux");
        try {
            return new NetworkNamespace(List.of(unshare, "--net"), false);
        } catch (final IOException unprivileged) {
            return new NetworkNamespace(List.of(unshare, "--user", "--map-root-user", "--net"),
                    true);
        }
    }

    /** Creates a namespace with the same owner, so that a link can join the two. */
    NetworkNamespace createSibling() throws IOException {
        return new NetworkNamespace(command(List.of(program("unshare", "util-linux"), "--net")),
                hasUserNamespace);
    }

    /** The id of the process that holds the namespace, by which other programs name it. */
    long pid() {
        return holder.pid();
    }

    /** Returns the command line with which this JVM runs {@code program} in the namespace. */
    List<String> command(final List<String> program) throws IOException {
        return entering(pid(), hasUserNamespace, program);
    }

    /**
     * Returns the command line that runs {@code program} in the network namespace of a process.
     *
     * @param entersUserNamespace whether the caller is outside the user namespace that owns it
     */
    static List<String> entering(final long pid, final boolean entersUserNamespace,
            final List<String> program) throws IOException {
        final List<String> command = new ArrayList<>(List.of(program("nsenter", "util-linux"),
                "--target", Long.toString(pid), "--net"));
        if (entersUserNamespace) {
            command.addAll(List.of("--user", "--preserve-credentials"));
        }
        command.add("--");
        command.addAll(program);
        return command;
    }

    /** Runs commands of {@code ip}, such as {@code link set dev lo up}, in the namespace. */
    void configure(final String... commands) throws IOException {
        run(List.of(program("ip", "iproute2"), "-batch", "-"), commands);
    }

    /** Runs commands of {@code tc}, which queues what the namespace sends. */
    void queue(final String... commands) throws IOException {
        run(List.of(program("tc", "iproute2"), "-batch", "-"), commands);
    }

    /** Runs commands of {@code nft}, which filters the namespace's packets. */
    void filter(final String... commands) throws IOException {
        run(List.of(program("nft", "nftables"), "-f", "-"), commands);
    }

    private void run(final List<String> program, final String... lines) throws IOException {
        final Process tool = new ProcessBuilder(command(program)).redirectErrorStream(true).start();
        try (var input = tool.outputWriter(StandardCharsets.UTF_8)) {
            input.write(String.join("\n", lines) + "\n");
        }
        final List<String> output = tool.inputReader(StandardCharsets.UTF_8).lines().toList();
        if (tool.onExit().join().exitValue() != 0) {
            throw new IOException(program.get(0) + " failed: " + String.join(" ", output));
        }
    }

    private static String program(final String name, final String inPackage) throws IOException {
        return ProgramFinder.find(name).orElseThrow(() -> new IOException("the program " + name
                + " is missing; on Linux it is in the package " + inPackage)).toString();
    }

    @Override
    public void close() {
        ChildProcess.awaitExit(holder.destroyForcibly());
    }
}
