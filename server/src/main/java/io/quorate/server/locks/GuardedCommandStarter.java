package io.quorate.server.locks;

import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Starts a user's command in a POSIX session of its own, with this process's standard streams.
 * The command waits at a gate, which is a file, until the guard knows its id. So no kill of
 * this process leaves it running unguarded.
 */
final class GuardedCommandStarter {
    private static final String GATE = """
            while [ -e "$1" ]; do
                kill -s 0 "$2" || exec rm -f "$1"
                command -p sleep 0.005
            done 2> /dev/null
            shift 2
            exec "$@"
            """;

    private final List<String> words;
    private final String lock;

    GuardedCommandStarter(final List<String> words, final String lock) {
        this.words = words;
        this.lock = lock;
    }

    Process start(final long token, final JobGuard guard) {
        if (DetachedShell.find(words.get(0)).isEmpty()) {
            throw new BadInputException("cannot run '" + words.get(0) + "': there is no such"
                    + " program, or it is not executable; check the command after --");
        }
        final File gate = newGate();
        final ProcessBuilder command = DetachedShell.of(GATE).inheritIO();
        command.command().addAll(List.of("quorate", gate.getPath(),
                Long.toString(ProcessHandle.current().pid())));
        command.command().addAll(words);
        restoreLocale(command.environment());
        command.environment().put("QUORATE_LOCK", lock);
        command.environment().put("QUORATE_TOKEN", Long.toString(token));
        try {
            final Process process = command.start();
            guard.setJob(process.pid());
            return process;
        } catch (final IOException e) {
            throw new BadInputException(e.getMessage() + "; check the command after --", e);
        } finally {
            gate.delete();
        }
    }

    /** Undoes what the launcher has set for the JVM. */
    private static void restoreLocale(final Map<String, String> environment) {
        final String callers = environment.remove("QUORATE_CALLERS_LC_ALL");
        if (callers != null) {
            environment.compute("LC_ALL", (name, own) -> callers.isEmpty() ? null : callers);
        }
    }

    /** A container with a read-only root may have only /dev/shm. */
    private static File newGate() {
        final List<String> directories = List.of(System.getProperty("java.io.tmpdir"), "/dev/shm");
        for (final String directory : directories) {
            try {
                return File.createTempFile("quorate-gate-", "", new File(directory));
            } catch (final IOException e) {
                // try the next
            }
        }
        throw new CommandFailedException(CommandFailureCode.FAILED, "the command was not run,"
                + " because no temporary file can be created in " + directories + "; make one of"
                + " them writable");
    }
}
