package io.quorate.node.engine;

import io.quorate.node.addresses.PeerAddresses;
import io.quorate.port.Transport;
import io.quorate.raft.Raft;
import java.util.function.Consumer;

/**
 * Takes what members, clients and submitters have sent, and starts each request on its way.
 * <pre>
 *   submitters ─► LocalIngress ────┐
 *   clients ───────────────────────┼─► RequestDispatcher
 *   members ────► MessageReceiver ─┘          │
 *                                             ├─► Proposer ─► log ─► PendingCommands ─┐
 *                                             ├─► ForwardedRequests ─► leader ────────┤
 *                                             ├─► PendingReads ───────────────────────┤
 *                                             └─► AdminRequestHandler ────────────────┤
 *   submitters, clients, members ◄── ResponseRouter ◄─────────────────────────────────┘
 * </pre>
 *
 * <p><b>Local and remote requests take turns at random.</b> Each cycle polls local submitters first
 * or remote requests first, at random. A fixed order, or strict alternation, can starve one side
 * when there is room for only a few commands.
 */
final class Ingress {
    private static final long MULTIPLIER = 6364136223846793005L;     // Knuth's, from MMIX
    private static final int MEMBER_LIMIT = 256;         // frames in one cycle
    private static final int CLIENT_LIMIT = 1024;        // frames or local requests in one cycle

    final MessageReceiver receiver;
    final RequestDispatcher requests;
    private final Transport transport;
    private final ReplicatedClockCorrector date;
    private final Proposer proposer;
    private final LocalIngress local;
    private long random;                                 // the same sequence in each run

    Ingress(final NodeDescription node, final Raft raft, final RequestPipeline pipeline,
            final PeerAddresses peers, final Consumer<IncomingRequest> admin) {
        transport = node.transport();
        date = pipeline.date;
        proposer = new Proposer(raft, pipeline, node.limits(),
                node.storage().log().maxPayloadLength());
        requests = new RequestDispatcher(node, raft, pipeline, proposer, admin);
        receiver = new MessageReceiver(node, raft, peers, requests, pipeline.forwarded);
        local = new LocalIngress(pipeline.submitters, requests, proposer.runCapacity());
    }

    /** Reads what members, clients and submitters have sent; returns how much that was. */
    int poll() {
        proposer.nextCycle();
        random = random * MULTIPLIER + 1;
        final boolean isLocalFirst = random < 0;         // the class comment has the reason
        int work = isLocalFirst ? pollSubmitters() : 0;
        work += transport.poll(receiver, MEMBER_LIMIT);
        work += transport.pollClients(requests, CLIENT_LIMIT);
        return work + (isLocalFirst ? 0 : pollSubmitters());
    }

    /**
     * Reads the requests of local submitters, unless a new leader is still finding out the date.
     */
    private int pollSubmitters() {
        return date.isAboutToKnow() ? 0 : local.poll(CLIENT_LIMIT);
    }

    boolean hasLocalRequests() {
        return !local.isEmpty();
    }
}
