package io.quorate.server.locks;

import io.quorate.client.QuorateClient;
import io.quorate.locks.Lock;
import io.quorate.locks.Session;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate client FILE lock}: runs a command once, under a lock. */
@Command(name = "lock", header = "Runs a command under a lock.",
        customSynopsis = "quorate client FILE lock NAME [OPTION...] -- COMMAND...",
        description = """

        Waits for the lock, first come, first served, and exits with the command's code. The lock is
        kept until the job has ended, which is the command and all processes that it starts, unless
        they call setsid. TERM and INT go to the job, HUP and USR1 to the command alone. If the lock
        is lost, the job gets TERM and soon KILL. If this process is killed, the job is killed
        before the lock moves on.

        After such a kill, a new client reads FILE again to release the lock. If FILE was a pipe,
        the lock is released only when the session times out.

        Exit codes of its own: 9 the lock was not granted, and 5 the cluster did not answer, so the
        command was not started; 8 the lock was lost after the command had started; 2 and 10 as for
        all actions; 125 any other failure.

        While no command runs, TERM and INT end this process, and HUP and USR1 are ignored.

        The host needs /bin/sh, grep, sleep, and setsid or perl. With shards, NAME chooses the shard
        as a key would. If NAME may start with a dash, write: lock -- NAME COMMAND...

        The command differs from one that your shell starts:
          - It inherits standard input, output and error, but no other open files. So put <(...)
            inside a bash -c '...' that is part of the command.
          - It has no controlling terminal, so it cannot ask for a password through /dev/tty, and
            Ctrl-Z and Ctrl-\\ do not reach it.
          - As a background job it can still read what you type, so add < /dev/null.
          - It is started through sh, which may drop variables with names such as a.b.
          - If its arguments are not valid text, they may have about 30 KB in total.
        """)
public final class LockCommand extends LockHoldingVerb {
    @Option(names = "--wait", paramLabel = "TIME",
            description = "Gives up after TIME. With 0s, takes the lock only if it is free.")
    private String wait;

    @Override
    int hold(final QuorateClient client, final Session session, final LockGuardedProcess child,
            final CommandOutput out) throws InterruptedException {
        final CompletableFuture<String> lost = new CompletableFuture<>();
        session.onLost(lost::complete);
        try (Lock lock = acquire(session, out)) {
            out.set("token", lock.token());
            return child.run(lock.token(), session.timeout(), lost);
        }
    }

    private Lock acquire(final Session session, final CommandOutput out)
            throws InterruptedException {
        final Duration limit = wait == null ? null : Durations.parse(wait);
        final Optional<Lock> free = session.tryLock(name);
        if (free.isPresent()) {
            return free.get();
        }
        if (limit == null) {
            out.note("waiting for the lock " + quotedName());
            return session.lock(name);
        }
        return session.tryLock(name, limit).orElseThrow(() -> new CommandFailedException(
                CommandFailureCode.NOT_LOCKED, "the lock " + quotedName() + " was not free within "
                        + wait + ", and the command was not run"));
    }
}
