package io.quorate.internal.node.requests;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AddressReport;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.internal.messages.ExecutionReport;
import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.internal.messages.ReadReply;
import io.quorate.internal.messages.ReadRequest;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.internal.messages.TimeoutNow;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.node.addresses.PeerAddresses;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.LocalSubmitters;
import io.quorate.internal.node.replies.LocalSubmitters.RequestRingLayout;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.time.ReplicatedClockCorrector;
import io.quorate.internal.raft.Raft;
import io.quorate.node.NodeCounter;
import io.quorate.port.Transport;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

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
public final class Ingress {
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

    public Ingress(final NodeDescription node, final Raft raft, final RequestPipeline pipeline,
            final PeerAddresses peers, final Consumer<IncomingRequest> admin) {
        transport = node.transport;
        date = pipeline.date;
        proposer = new Proposer(raft, pipeline, node.limits,
                node.storage.log().maxPayloadLength());
        requests = new RequestDispatcher(node, raft, pipeline, proposer, admin);
        receiver = new MessageReceiver(node, raft, peers, requests, pipeline);
        local = new LocalIngress(pipeline.submitters, requests, proposer.runCapacity());
    }

    /** Reads what members, clients and submitters have sent; returns how much that was. */
    public int poll() {
        proposer.nextCycle();
        random = random * MULTIPLIER + 1;
        final boolean isLocalFirst = random < 0;         // the class comment has the reason
        final int work = (isLocalFirst ? pollSubmitters() : 0) + requests.takeDeferred()
                + pollTransport();
        return work + (isLocalFirst ? 0 : pollSubmitters());
    }

    public int pollTransport() {
        return transport.poll(receiver, MEMBER_LIMIT)
                + transport.pollClients(requests, CLIENT_LIMIT);
    }

    /**
     * Reads the requests of local submitters, unless a new leader is still finding out the date.
     */
    private int pollSubmitters() {
        return date.isAboutToKnow() ? 0 : local.poll(CLIENT_LIMIT);
    }

    /** Whether requests wait for the member's own thread. */
    public boolean hasRequests() {
        return !local.isEmpty() || requests.hasDeferred();
    }

    /**
     * Checks each frame from another member and passes its message on: to Raft, or to the forwarded
     * requests. Frames that are damaged, belong to another cluster or come from an unknown member
     * are dropped and counted.
     */
    static final class MessageReceiver implements FrameHandler {
        private final Raft raft;
        private final RequestDispatcher requests;
        private final ForwardedRequests forwarded;
        private final Loan loan;
        private final CounterValues counters;
        private final long clusterId;
        private final PeerAddresses peers;
        private final Int2ObjectHashMap<Message> flyweights = new Int2ObjectHashMap<>();  // by type

        MessageReceiver(final NodeDescription node, final Raft raft, final PeerAddresses peers,
                final RequestDispatcher requests, final RequestPipeline pipeline) {
            this.peers = peers;
            this.raft = raft;
            this.requests = requests;
            forwarded = pipeline.forwarded;
            loan = pipeline.loan;
            counters = node.counters.values();
            clusterId = node.config.clusterId();
            List.of(new RequestVote(), new VoteReply(), new AppendEntries(), new AppendReply(),
                    new InstallSnapshot(), new SnapshotReply(), new ReadRequest(), new ReadReply(),
                    new TimeoutNow(), new Check(), new CheckReply(), new AddressReport(),
                    new ExecutionReport(), new ClientRequest(), new ClientReply())
                    .forEach(message -> flyweights.put(message.type(), message));
        }

        @Override
        public void onFrame(final DirectBuffer buffer, final int offset, final int length) {
            final Message.Validity validity = Message.validate(buffer, offset, length, clusterId);
            if (validity != Message.Validity.SOUND) {
                counters.countDropped(validity);
                return;
            }
            final Message message = flyweights.get(Message.typeOf(buffer, offset));
            if (message == null) {
                counters.increment(NodeCounter.MALFORMED);
                return;
            }
            message.wrap(buffer, offset, length);
            if (!peers.contains(message.from())) {
                counters.increment(NodeCounter.UNKNOWN_MEMBER);
            } else if (peers.passesOn(message)) {
                if (loan.isTaken() && message.type() == MessageType.CLIENT_REQUEST) {
                    requests.deferForwarded(message.from(), buffer, offset, length);
                } else {
                    receive(message);
                }
            }
        }

        private void receive(final Message message) {
            switch (message.type()) {
                case MessageType.CLIENT_REQUEST -> requests.onForwarded((ClientRequest) message);
                case MessageType.CLIENT_REPLY -> forwarded.onReply((ClientReply) message);
                default -> raft.hear(message);
            }
        }
    }

    /**
     * Reads the requests that submitters of this process have put into their common ring. Commands
     * that follow one another there are joined into a run, as a client joins them in a message.
     */
    private static final class LocalIngress {
        private final LocalSubmitters submitters;
        private final RequestDispatcher requests;
        private final MessageHandler onRecord = this::onRecord;
        private final IncomingRequest request = new IncomingRequest();
        private final IncomingRequest run = new IncomingRequest();
        private final UnsafeBuffer joined;
        private int count;
        private int end;

        /** Creates a reader whose runs have up to that many bytes. */
        LocalIngress(final LocalSubmitters submitters, final RequestDispatcher requests,
                final int runCapacity) {
            this.submitters = submitters;
            this.requests = requests;
            joined = new UnsafeBuffer(BufferUtil.allocateDirectAligned(runCapacity, Long.BYTES));
            run.requesters = new long[runCapacity / CommandRun.lengthOf(0)];
            run.correlations = new long[run.requesters.length];
        }

        /** Whether no request is waiting. */
        boolean isEmpty() {
            final ManyToOneRingBuffer ring = submitters.requests();
            return ring == null || ring.size() == 0;
        }

        /** Handles requests up to that limit; returns how many there were. */
        int poll(final int limit) {
            final ManyToOneRingBuffer ring = submitters.requests();
            if (ring == null) {
                return 0;
            }
            int taken = ring.read(onRecord, limit);
            if (taken < limit) {
                taken += ring.read(onRecord, limit - taken);  // a read stops at the end of the ring
            }
            flush();
            return taken;
        }

        private void onRecord(final int type, final MutableDirectBuffer ring, final int at,
                final int length) {
            RequestRingLayout.read(type, ring, at, length, request);
            if (request.kind == ClientRequest.READ) {          // has no place among the commands
                requests.take(request);
                return;
            }
            if (!fits() || !continuesSession()) {
                flush();
            }
            if (fits()) {
                join();
            } else {
                requests.take(request);
            }
        }

        private boolean fits() {
            return request.kind == ClientRequest.COMMAND
                    && end + CommandRun.lengthOf(request.length) <= joined.capacity();
        }

        private boolean continuesSession() {
            return request.session == run.session && (request.session == 0
                    || request.seq == run.seq + count
                            && request.firstOutstanding == run.firstOutstanding);
        }

        private void join() {
            if (count == 0) {
                run.session = request.session;
                run.seq = request.seq;
                run.firstOutstanding = request.firstOutstanding;
            }
            run.requesters[count] = request.requester;
            run.correlations[count] = request.correlation;
            count++;
            end = CommandRun.write(joined, end, request.buffer, request.offset, request.length);
        }

        private void flush() {
            if (count > 0) {
                run.body(joined, 0, end);
                run.beginRun();
                count = 0;
                end = 0;
                requests.takeRun(run);
            }
        }
    }
}
