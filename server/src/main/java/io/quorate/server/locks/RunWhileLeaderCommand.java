package io.quorate.server.locks;

import io.quorate.client.QuorateClient;
import io.quorate.locks.Session;
import io.quorate.locks.Term;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;

/** {@code quorate client FILE lead}: runs a command whenever this process leads. */
@Command(name = "lead", header = "Runs a command while this process leads.",
        customSynopsis = "quorate client FILE lead NAME [OPTION...] -- COMMAND...",
        description = """

        Works like lock, but survives the loss of its session: it stops the command, and starts it
        again when this process becomes the leader again. When the command ends by itself, lead
        exits with the command's exit code. It fails when it notices that the cluster was restored
        from a backup.
        """)
public final class RunWhileLeaderCommand extends LockHoldingVerb {
    @Override
    int hold(final QuorateClient client, final Session session, final LockGuardedProcess child,
            final CommandOutput out) throws InterruptedException {
        final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        out.note("waiting to lead " + quotedName());
        session.lead(name, term -> {
            if (!exitCode.isDone()) {
                lead(term, child, out, exitCode);
            }
        });
        while (session.isOpen() || !client.calls().hearsOnlyAnotherCluster()) {
            try {
                return exitCode.get(1, TimeUnit.SECONDS);
            } catch (final ExecutionException e) {
                throw (RuntimeException) e.getCause();
            } catch (final TimeoutException stillRunning) {
                // look at the cluster again
            }
        }
        throw new CommandFailedException(CommandFailureCode.NOT_LOCKED, "a different cluster now"
                + " answers at the members' addresses, for example after a restore from a backup;"
                + " run this command again to lead in that cluster");
    }

    private void lead(final Term term, final LockGuardedProcess child, final CommandOutput out,
            final CompletableFuture<Integer> exitCode) {
        out.noteWithoutBlocking("leading " + quotedName() + " with token " + term.token());
        try {
            exitCode.complete(
                    child.run(term.token(), term.session().timeout(), new CompletableFuture<>()));
        } catch (final InterruptedException e) {
            out.noteWithoutBlocking("no longer leading " + quotedName()
                    + "; the command was ended");
        } catch (final RuntimeException e) {
            exitCode.completeExceptionally(e);
        }
    }
}
