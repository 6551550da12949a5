package io.quorate.server.locks;

import io.quorate.internal.threads.Uninterrupted;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A shell that signals and observes a job, which is all processes in the POSIX session of a guarded
 * command. Its process group would not do, because timeout(1) and shells make groups of their own.
 *
 * <p>The shell outlives a kill of this process: then it kills the job, waits until that has ended,
 * and only then ends the lock's session. If the shell itself is killed, another takes its place.
 * Any thread may call it.
 */
final class JobGuard implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ProcessBuilder builder = DetachedShell.of("eval \"$GUARD\"")
            .redirectError(Redirect.DISCARD);
    private final CommandOutput out;
    private Process shell;
    private long session;                                // these two are 0 while there is none
    private long job;
    private boolean isClosed;

    /** {@code endSession} is a command line; a session's id is appended to its last word. */
    JobGuard(final List<String> endSession, final CommandOutput out) {
        this.out = out;
        try (InputStream script = getClass().getResourceAsStream("job-guard.sh")) {
            // Not as arguments, or "pkill -f quorate" would hit the guard too.
            builder.environment().put("GUARD",
                    new String(script.readAllBytes(), StandardCharsets.UTF_8));
            builder.environment().put("END_SESSION", endSession.stream().map(DetachedShell::quote)
                    .collect(Collectors.joining(" ")));
            builder.environment().merge("PATH", "/usr/bin:/bin", (own, usual) -> usual + ":" + own);
            // Where sh is Bash, these would change the script: TMOUT ends its wait for input.
            builder.environment().keySet()
                    .removeIf(name -> name.matches("TMOUT|SHELLOPTS|BASH.*|GREP_OPTIONS"));
            startShell();
        } catch (final IOException e) {
            throw new CommandFailedException(CommandFailureCode.FAILED,
                    "cannot start the process that guards the command: " + e.getMessage());
        }
    }

    private synchronized void startShell() throws IOException {
        shell = builder.start();
        exchange("note");
        var _ = shell.onExit().thenRun(() -> ask("note"));
    }

    synchronized void setSession(final long id) {
        session = id;
        ask("note");
    }

    /** Sets the job by its command's process id; 0 once it has ended. */
    synchronized void setJob(final long id) {
        job = id;
        ask("note");
    }

    void signalJob(final String signal) {
        ask("job:" + signal);
    }

    void signalCommand(final String signal) {
        ask("command:" + signal);
    }

    /** Whether a process of the job has not ended yet. */
    boolean isJobRunning() {
        return ask("runs");
    }

    /** Tries until it succeeds, because the lock must not be released without an answer. */
    private synchronized boolean ask(final String order) {
        for (int attempt = 1; !isClosed; attempt++) {
            try {
                if (!shell.isAlive()) {
                    startShell();
                }
                return exchange(order);
            } catch (final IOException e) {
                if (attempt == 2) {
                    out.noteWithoutBlocking("cannot restart the process that guards the command,"
                            + " retrying: " + e.getMessage());
                }
                Uninterrupted.run(() -> LockSupport.parkNanos(RETRY_NS));
            }
        }
        return false;
    }

    private boolean exchange(final String order) throws IOException {
        shell.outputWriter().append(order + " " + session + " " + job + "\n").flush();
        final String answer = shell.inputReader().readLine();
        if (answer == null) {
            throw new IOException("the guard process has exited");
        }
        return answer.equals("yes");
    }

    /** Dismisses the guard. If a job is still set, it acts as after a kill. */
    @Override
    public synchronized void close() {
        isClosed = true;
        try (Writer orders = shell.outputWriter()) {
            orders.write(job == 0 ? "leave\n" : "");
        } catch (final IOException wasKilled) {
            // it is gone already
        }
    }
}
