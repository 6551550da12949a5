package io.quorate.server.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A host for one test: a network namespace and a mount namespace with its own {@code /dev/shm}.
 * Firewall rules and mounts made in it vanish with it. The test is skipped if this user may not
 * make namespaces.
 */
final class Sandbox implements AutoCloseable {
    private final Path directory;
    private final Process holder;                // keeps the namespaces until its input ends
    private final List<Process> started = new ArrayList<>();

    /** Commands run in that directory, and need those programs. */
    Sandbox(final Path directory, final String... programs) {
        this.directory = directory;
        for (final String program : programs) {
            assumeTrue(succeeds("command -v " + program), "this host has no " + program);
        }
        assumeTrue(succeeds("unshare --mount --net nsenter --version && ip -V"),
                "it takes root, unshare, nsenter and ip");
        holder = launch(new ProcessBuilder("unshare", "--mount", "--net", "sh", "-c",
                "echo && exec cat"));
        try {
            assertEquals('\n', holder.getInputStream().read(), "the namespaces are made");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        run("ip link set lo up && mount -t tmpfs -o size=1g tmpfs /dev/shm");
    }

    private static boolean succeeds(final String script) {
        return Result.of(launch(new ProcessBuilder("sh", "-c", script))).code == 0;
    }

    private static Process launch(final ProcessBuilder builder) {
        try {
            return builder.redirectErrorStream(true).start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The exit code of a process, and all that it printed. */
    record Result(int code, String text) {
        static Result of(final Process process) {
            try {
                final String text = new String(process.getInputStream().readAllBytes(), UTF_8);
                return new Result(process.onExit().join().exitValue(), text.strip());
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The shell command that runs a class of the tests' class path in a JVM like this one. */
    static String java(final Class<?> main) {
        return "'" + Path.of(System.getProperty("java.home"), "bin", "java") + "' "
                + String.join(" ", JvmFlags.list()) + " -Xmx256m -XX:TieredStopAtLevel=1 -cp '"
                + System.getProperty("java.class.path") + "' '" + main.getName() + "'";
    }

    /** Waits for a condition, and fails after two minutes. */
    static void await(final Supplier<String> what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - startNs < TimeUnit.MINUTES.toNanos(2),
                    () -> "waited in vain for " + what.get());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** Starts a shell script, which is killed when the sandbox closes. */
    Process start(final String script) {
        final Process process = launch(new ProcessBuilder("nsenter", "--target",
                Long.toString(holder.pid()), "--mount", "--net", "sh", "-c",
                "cd '" + directory + "' || exit\n" + script));
        started.add(process);
        return process;
    }

    /** Runs a shell script that may fail. */
    Result attempt(final String script) {
        return Result.of(start(script));
    }

    /** Runs a shell script that must succeed, and returns what it printed. */
    String run(final String script) {
        final Result result = attempt(script);
        assertEquals(0, result.code, result.text);
        return result.text;
    }

    /** Runs a shell script, and skips the test if this host cannot. */
    void assume(final String script) {
        final Result result = attempt(script);
        assumeTrue(result.code == 0, "this host cannot run \"" + script + "\": " + result.text);
    }

    /** Mounts a new file system of that type, in an image file, at the folder {@code disk}. */
    void mountDisk(final String type) {
        assume("truncate -s 320M disk.img && mkfs." + type + " -q disk.img && mkdir disk"
                + " && mount -o loop disk.img disk");
    }

    void write(final String file, final String text) {
        try {
            Files.writeString(directory.resolve(file), text);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The text of a file outside the sandbox's own mounts; empty if it is not there. */
    String read(final String file) {
        try {
            return new String(Files.readAllBytes(directory.resolve(file)), UTF_8);
        } catch (final IOException notYet) {
            return "";
        }
    }

    @Override
    public void close() {
        started.forEach(Process::destroyForcibly);
        started.forEach(process -> process.onExit().join());
        holder.destroyForcibly().onExit().join();
    }
}
