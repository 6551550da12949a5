package io.quorate.server.locks;

import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Passes this process's signals on to a guarded command, which its terminal and its supervisor no
 * longer reach. By reflection, as the compiler warns of each use of {@code sun.misc.Signal}.
 */
final class ForwardedSignals implements AutoCloseable {
    private static final int EXIT_CODE_BASE = 128;

    private final LockGuardedProcess command;
    private final Thread waiting;
    private final CommandOutput out;
    private final Map<String, Object> formerHandlers = new HashMap<>();
    private volatile int exitCode = ExitCode.FAILED;

    /** {@code waiting} is interrupted by a signal to stop that comes while no command runs. */
    ForwardedSignals(final LockGuardedProcess command, final Thread waiting,
            final CommandOutput out) {
        this.command = command;
        this.waiting = waiting;
        this.out = out;
        final boolean hadTerminal = hasTerminal();
        on("TERM", () -> stop("TERM", 15));
        on("INT", () -> stop("INT", 2));
        on("HUP", () -> {
            if (hadTerminal && !hasTerminal()) {
                stop("HUP", 1);
            } else {
                tell("HUP");
            }
        });
        on("USR1", () -> tell("USR1"));
        on("WINCH", () -> command.signalJob("WINCH"));
        on("TSTP", () -> out.note("cannot suspend, because the session would time out; press Ctrl-C"
                + " to stop the command"));
    }

    /** The loss of the terminal tells a hang-up from a HUP that asks for a reload. */
    private static boolean hasTerminal() {
        try {
            Files.newInputStream(Path.of("/dev/tty")).close();
            return true;
        } catch (final IOException none) {
            return false;
        }
    }

    private void on(final String name, final Runnable action) {
        try {
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            formerHandlers.put(name, handle(name, MethodHandleProxies.asInterfaceInstance(handler,
                    MethodHandles.dropArguments(MethodHandles.publicLookup()
                            .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                            .bindTo(action), 0, Object.class))));
        } catch (final ReflectiveOperationException e) {
            // this host has no such signal, or the JVM was told to leave signals alone
        }
    }

    private static Object handle(final String name, final Object handler)
            throws ReflectiveOperationException {
        final Class<?> signal = Class.forName("sun.misc.Signal");
        final Method handle =
                signal.getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"));
        return handle.invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
    }

    private void stop(final String name, final int number) {
        if (!command.stop(name)) {
            exitCode = EXIT_CODE_BASE + number;
            waiting.interrupt();
        }
    }

    /** The command's workers might die of a signal that it takes for a request to reload. */
    private void tell(final String name) {
        if (!command.signalCommand(name)) {
            out.note(name + " is ignored, because the command is not running");
        }
    }

    /** Returns the exit code that a shell would give for the signal that ended the wait. */
    int exitCode() {
        return exitCode;
    }

    @Override
    public void close() {
        formerHandlers.forEach((name, handler) -> {
            try {
                handle(name, handler);
            } catch (final ReflectiveOperationException e) {
                throw new IllegalStateException("cannot restore the handler of " + name, e);
            }
        });
    }
}
