package io.quorate.node.cycle;

import io.quorate.WaitingIdleStrategy;
import io.quorate.port.Liveness;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Raft;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Decides how long the node's thread may wait for its transport: until the next deadline. It does
 * not wait while a request is queued or the disk is writing, as a finished write does not wake it.
 */
public record IdleWait(Storage storage, Raft raft, RequestPipeline pipeline,
        LongSupplier untilDeadlineNs) {
    /** Creates an idle strategy that waits. Submitters and lost connections wake the thread. */
    public IdleStrategy strategy(final Transport transport, final Liveness liveness,
            final IdleStrategy otherwise) {
        final WaitingIdleStrategy idle =
                new WaitingIdleStrategy(transport, this::lengthNs, otherwise);
        pipeline.submitters.wakeBy(idle::wake);
        liveness.wakeBy(idle::wake);
        return idle;
    }

    /** How long nothing is due unless a message or request comes; 0 while there is work. */
    public long lengthNs() {
        final boolean isBusy = !pipeline.ingress.isEmpty() || !storage.votes().isDurable()
                || raft.durableIndex() < raft.lastIndex();
        return isBusy ? 0 : untilDeadlineNs.getAsLong();
    }
}
