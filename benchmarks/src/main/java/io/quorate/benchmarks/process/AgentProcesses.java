package io.quorate.benchmarks.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** The processes that a {@link HostAgent} has started, each for a {@link RemoteProcess}. */
final class AgentProcesses {
    /** The login's shell reads it, to delete what killed processes leave in shared memory. */
    private static final Path PIDS = Path.of("pids");
    private static final int PIPED_END_SECONDS = 10;
    private static final int READ_BYTES = 8192;
    private static final Map<Long, Process> STARTED = new ConcurrentHashMap<>();
    /** Piped processes have no guard: they end with their input, and may have to clean up first. */
    private static final Map<Long, OrphanGuard> GUARDS = new ConcurrentHashMap<>();
    private static boolean isEnding;                     // guarded by the class

    private AgentProcesses() {
    }

    /** Starts a program and returns its process id; without a log its output is piped. */
    static synchronized long start(final List<String> program, final Map<String, String> variables,
            final Path log) throws IOException {
        if (isEnding) {
            throw new IOException("the agent is ending");
        }
        final ProcessBuilder builder = new ProcessBuilder(program).redirectErrorStream(true);
        builder.environment().putAll(variables);
        if (log != null) {
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        }
        final Process process = builder.start();
        STARTED.put(process.pid(), process);
        if (log != null) {
            GUARDS.put(process.pid(), OrphanGuard.killing(process));
        }
        cleanUpAfter(process.pid());
        return process.pid();
    }

    /** Has the login's shell delete the files of Aeron that are named after that process. */
    static void cleanUpAfter(final long pid) throws IOException {
        Files.writeString(PIDS, pid + "\n", CREATE, APPEND);
    }

    /** Waits for the end of a process, and returns its exit code. */
    static int awaitExit(final long pid) {
        final int exitCode = STARTED.get(pid).onExit().join().exitValue();
        CloseHelper.close(GUARDS.remove(pid));
        return exitCode;
    }

    /** Sends a signal such as {@code KILL}, and returns whether it was sent. */
    static boolean signal(final long pid, final String signal) {
        final OrphanGuard guard = GUARDS.get(pid);
        return switch (signal) {
            case "KILL" -> STARTED.get(pid).toHandle().destroyForcibly();
            case "TERM" -> STARTED.get(pid).toHandle().destroy();
            default -> guard != null && guard.signal(signal);
        };
    }

    /** Waits for output of a piped process; returns none at its end. */
    static byte[] read(final long pid) throws IOException {
        final byte[] bytes = new byte[READ_BYTES];
        return Arrays.copyOf(bytes, Math.max(0, STARTED.get(pid).getInputStream().read(bytes)));
    }

    /** Writes to a piped process, or closes its input for null; returns whether it could. */
    static boolean write(final long pid, final byte[] bytes) {
        try {
            if (bytes == null) {
                STARTED.get(pid).getOutputStream().close();
            } else {
                STARTED.get(pid).getOutputStream().write(bytes);
                STARTED.get(pid).getOutputStream().flush();
            }
            return true;
        } catch (final IOException hasEnded) {
            return false;
        }
    }

    /** Kills all processes with their children, but first lets the piped ones end by themselves. */
    static synchronized void endAll() {
        isEnding = true;
        final List<ProcessHandle> children =
                STARTED.values().stream().filter(Process::isAlive).flatMap(Process::descendants)
                        .toList();
        GUARDS.keySet().forEach(pid -> STARTED.get(pid).destroyForcibly());
        STARTED.keySet().forEach(pid -> SshProcess.inBackground(() -> write(pid, null)));
        CompletableFuture.allOf(STARTED.values().stream().map(Process::onExit)
                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, PIPED_END_SECONDS, TimeUnit.SECONDS).join();
        children.forEach(ProcessHandle::destroyForcibly);
        STARTED.values().forEach(process -> process.toHandle().destroyForcibly());
        STARTED.values().forEach(ChildProcess::awaitExit);
    }
}
