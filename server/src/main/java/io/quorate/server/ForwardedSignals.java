package io.quorate.server;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;

/**
 * Passes signals on to a command while it runs; otherwise they interrupt the thread that waits for
 * the lock. By reflection, as the compiler warns of each use of {@code sun.misc.Signal}.
 */
final class ForwardedSignals implements AutoCloseable {
    /** With their numbers on Linux. */
    private static final Map<String, Integer> SIGNALS =
            Map.of("HUP", 1, "INT", 2, "USR1", 10, "TERM", 15);
    private static final int EXIT_CODE_BASE = 128;

    private final LockGuardedProcess command;
    private final Thread waiting;
    private final Map<String, Object> formerHandlers = new HashMap<>();
    private volatile int exitCode = ExitCode.FAILED;

    ForwardedSignals(final LockGuardedProcess command, final Thread waiting) {
        this.command = command;
        this.waiting = waiting;
        SIGNALS.keySet().forEach(this::forward);
    }

    private void forward(final String name) {
        final Runnable action = () -> onSignal(name);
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

    private void onSignal(final String name) {
        synchronized (command) {                         // so that it does not start in between
            if (!command.signal(name)) {
                exitCode = EXIT_CODE_BASE + SIGNALS.get(name);
                waiting.interrupt();
            }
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
