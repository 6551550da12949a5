package io.quorate.benchmarks.process;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Cleans up after this JVM if it is killed, when no shutdown hook runs. A shell waits at a pipe,
 * which the kernel closes however this process ends. It takes no processor time until then. Where
 * there is no shell, nothing is guarded.
 */
public final class OrphanGuard implements AutoCloseable {
    /** Guards nothing. */
    public static final OrphanGuard NONE = new OrphanGuard(null);

    private final Process shell;

    private OrphanGuard(final Process shell) {
        this.shell = shell;
    }

    /**
     * Starts a guard that kills {@code child} when this JVM ends. Close it once the child has
     * ended.
     */
    public static OrphanGuard killing(final Process child) {
        return start("kill -9 \"$1\"", Long.toString(child.pid()));
    }

    /**
     * Starts a guard that removes {@code directory} after this JVM, and the children that wrote to
     * it, have ended.
     */
    static OrphanGuard removing(final Path directory) {
        return start("sleep 2; rm -rf -- \"$1\"", directory.toAbsolutePath().toString());
    }

    private static OrphanGuard start(final String action, final String argument) {
        try {
            return new OrphanGuard(new ProcessBuilder("sh", "-c", "read -r _; " + action,
                    "quorate-orphan-guard", argument)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start());
        } catch (final IOException noShell) {
            return NONE;
        }
    }

    /** Stops the guard without running its clean-up. Idempotent. */
    @Override
    public void close() {
        if (shell != null) {
            shell.toHandle().destroyForcibly();          // Process.destroy would close the pipe too
            shell.onExit().join();
        }
    }
}
