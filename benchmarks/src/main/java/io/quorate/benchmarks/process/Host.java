package io.quorate.benchmarks.process;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.results.Links;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * A place where a process of a benchmark can run, and where others reach it: loopback, a test host,
 * or one of the user's own hosts. The default methods are those of this machine. Paths are the
 * host's, unless they are called local. Any thread.
 */
public interface Host {
    /** The host that this JVM runs on, reached over its loopback interface. */
    Host LOOPBACK = at("127.0.0.1");

    /**
     * Code that runs on a host, in a JVM with this one's class path. Whatever it captures must be
     * serializable or a path, so a lambda must not use the fields of its object. It may return
     * null, a path, a number, a string, or an array or a collection of these.
     */
    @FunctionalInterface
    interface Task<T> extends Serializable {
        T run() throws IOException;
    }

    /** Returns the host that this JVM runs on, reached at that address. */
    static Host at(final String address) {
        return new Host() {
            @Override
            public String address() {
                return address;
            }

            @Override
            public List<String> command(final List<String> program) {
                return program;
            }
        };
    }

    /**
     * Returns the host of a member.
     *
     * @param id from 1
     * @throws RuntimeException if the links need a host that this JVM was not given
     */
    static Host ofMember(final Links links, final int id) {
        return links == Links.SSH ? SshHosts.member(id) : TestHosts.member(links, id);
    }

    /** Returns the host that this JVM runs on, with the address at which members reach it. */
    static Host ofClient(final Links links) {
        return links == Links.SSH ? SshHosts.client() : TestHosts.client(links);
    }

    /** Returns the IP address at which the other hosts reach this one. */
    String address();

    /**
     * Returns the command line that runs {@code program} on this host. On this machine the started
     * process becomes the program itself, so that signals, strace and {@code /proc} reach it by its
     * process id. For another machine it is a new {@code ssh}, which also passes on what the login
     * shell prints, and may leave the program behind if its connection drops; prefer
     * {@link #start}.
     */
    List<String> command(List<String> program);

    /** Returns whether the host has this JVM's files, process ids and monotonic clock. */
    default boolean isThisMachine() {
        return true;
    }

    /** Runs a task on this host, and returns its result. That may take a round trip. */
    default <T> T call(final Task<T> task) {
        try {
            return task.run();
        } catch (final IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Returns counters that live on this host, such as those in a mapped file. Those of another
     * machine are late by a few milliseconds and the network's delay, and cost nothing while they
     * are not read.
     *
     * @param count  of the counters, which are numbered from 0
     * @param source opens them on the host, or returns null if they do not exist yet
     * @return null if the source did
     */
    default IntToLongFunction watch(final int count, final Task<IntToLongFunction> source) {
        return call(source);
    }

    /**
     * Starts the builder's program on this host. The builder must merge errors into the output, and
     * may append that to a file. Such a program belongs into a {@link ChildProcess}. Without a file
     * its input and output are piped, and it must end when its input ends, which it does with this
     * JVM at the latest.
     */
    default Process start(final ProcessBuilder builder) throws IOException {
        final List<String> program = builder.command();
        try {
            return builder.command(command(program)).start();
        } finally {
            builder.command(program);
        }
    }

    /**
     * Starts a shell script with piped input and output, as root: directly, or by {@code sudo -n}.
     * If {@code sudo} refuses, the process prints why and ends.
     *
     * @param arguments the script's, from {@code $1}
     */
    default Process startAsRoot(final String script, final String... arguments)
            throws IOException {
        final List<String> program = new ArrayList<>(List.of("sh", "-c",
                "[ \"$(id -u)\" = 0 ] && exec \"$@\"; exec sudo -n \"$@\"", "sh",
                "sh", "-c", "PATH=$PATH:/usr/sbin:/sbin\n" + script, "sh"));
        program.addAll(List.of(arguments));
        return start(new ProcessBuilder(program).redirectErrorStream(true));
    }

    /** Returns the program that runs {@code main} on this host, with this JVM's class path. */
    default List<String> java(final List<String> flags, final Class<?> main,
            final List<String> arguments) {
        return ChildProcess.java(flags, main, arguments);
    }

    /** Returns the path of a program, if it is installed on this host. */
    default Optional<Path> find(final String program) {
        return Optional.ofNullable(call(() -> ProgramFinder.find(program).orElse(null)));
    }

    /** Finds ports that are free by UDP and TCP, as is the port 1,000 above each. */
    default List<Integer> freePorts(final int count) {
        return FreePorts.find(count);
    }

    /**
     * Returns the directory that stands for a local one on this host. On another machine it starts
     * empty, and is deleted when this JVM ends.
     */
    default Path directory(final Path local) {
        return local;
    }

    /** Returns where this host has a local file or directory; it is copied once for all forks. */
    default Path copyOf(final Path local) {
        return local;
    }

    /** Writes a text to a file, and returns the file. */
    default Path write(final Path file, final String text) {
        return call(() -> DirectoryTree.write(file, text));
    }

    /** Removes a directory or a file; does nothing if there is none. */
    default void remove(final Path top) {
        call(() -> {
            DirectoryTree.remove(top);
            return null;
        });
    }
}
