package io.quorate.internal.sim.cluster;

import io.quorate.internal.messages.AddressReport;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.internal.messages.ReadReply;
import io.quorate.internal.messages.ReadRequest;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.internal.messages.TimeoutNow;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.ClientHandler;
import io.quorate.port.InMemoryTransport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One process's end of the simulated network. */
class SimulatedTransport extends InMemoryTransport {
    /** Frames that may wait to be polled; more are lost, as by any socket. */
    private static final int INBOX_LIMIT = 1 << 12;
    /** Frames do not begin where their buffer does: the host that they are sent to is in front. */
    static final int FRAME_OFFSET = 16;

    final SimulationContext sim;
    final SimulatedNode node;
    private final Deque<byte[]> control = new ArrayDeque<>();
    private final Deque<byte[]> bulk = new ArrayDeque<>();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final TransportCounters counters = new TransportCounters();
    private final Map<Long, ClientConnection> clients = new TreeMap<>();
    Map<Integer, Integer> hosts = Map.of();              // by peer
    private long lastClient;
    private boolean wasRefused;
    private boolean isHeld;
    private long sent;
    private long bodies;

    SimulatedTransport(final SimulationContext sim, final SimulatedNode node) {
        this.sim = sim;
        this.node = node;
    }

    @Override
    public boolean send(final int to, final Message message) {
        return send(to, message, null, 0, 0);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        node.crashPoints().onPortCall();
        if (!hosts.containsKey(to)) {
            counters.onLost();
            return true;
        }
        if (sim.network.isRefusing(node.id(), to)) {
            sim.note(Event.REFUSE, node, to, 0);
            sim.struck(Fault.BACK_PRESSURE, node);
            counters.onRefused();
            wasRefused = true;
            return false;
        }
        final byte[] frame = frame(hosts.get(to), message, body, offset, length);
        sent++;
        bodies += length > 0 ? 1 : 0;
        tell(to, message);
        sim.observer.onSent(node, to, message);
        sim.network.carry(node, to, message, frame, body != null);
        return true;
    }

    /** Seals a message and copies it, with its body if that is not null. */
    static byte[] frame(final int host, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        message.seal(length);
        final int fixed = message.fixedLength();
        final byte[] frame = new byte[FRAME_OFFSET + fixed + length];
        ByteBuffer.wrap(frame).putInt(0, host);
        message.buffer().getBytes(0, frame, FRAME_OFFSET, fixed);
        if (body != null) {
            body.getBytes(offset, frame, FRAME_OFFSET + fixed, length);
        }
        return frame;
    }

    /** The host that a frame was sent to. */
    static int hostOf(final byte[] frame) {
        return ByteBuffer.wrap(frame).getInt(0);
    }

    private void tell(final int to, final Message message) {
        switch (message) {
            case AppendEntries entries ->
                sim.note(Event.SEND, node, "AppendEntries term=%d prev=%d commit=%d", to,
                        message.term(), entries.prevIndex(), entries.commitIndex());
            case AppendReply reply ->
                sim.note(Event.SEND, node, reply.isRejected()
                        ? "AppendReply term=%d match=%d, refused after %d"
                        : "AppendReply term=%d match=%d agreed=%d", to, message.term(),
                        reply.matchIndex(),
                        reply.isRejected() ? reply.rejectedPrev() : reply.agreedIndex());
            case RequestVote request ->
                sim.note(Event.SEND, node, request.isPreVote()
                        ? "RequestVote (pre) term=%d last=%d of term %d"
                        : "RequestVote term=%d last=%d of term %d", to, message.term(),
                        request.lastIndex(), request.lastTerm());
            case InstallSnapshot piece ->
                sim.note(Event.SEND, node, "InstallSnapshot term=%d of entry %d, bytes from %d", to,
                        message.term(), piece.lastIndex(), piece.offset());
            case SnapshotReply reply ->
                sim.note(Event.SEND, node, "SnapshotReply term=%d of entry %d, needs %d", to,
                        message.term(), reply.lastIndex(), reply.needed());
            case ReadRequest request ->
                sim.note(Event.SEND, node, request.isByLease()
                        ? "ReadRequest (lease) term=%d number=%d"
                        : "ReadRequest term=%d number=%d", to, message.term(), request.number(), 0);
            case ReadReply reply ->
                sim.note(Event.SEND, node, "ReadReply term=%d number=%d index=%d", to,
                        message.term(), reply.number(), reply.readIndex());
            case ClientRequest request ->
                sim.note(Event.SEND, node, "ClientRequest term=%d kind=%d number=%d", to,
                        message.term(), request.kind(), request.correlation());
            case ClientReply reply ->
                sim.note(Event.SEND, node, "ClientReply outcome=%d index=%d number=%d", to,
                        reply.outcome(), reply.index(), reply.correlation());
            case TimeoutNow request ->
                sim.note(Event.SEND, node, request.isResignation() ? "Resignation term=%d"
                        : "TimeoutNow term=%d", to, message.term(), 0, 0);
            case AddressReport report ->
                sim.note(Event.SEND, node, "AddressReport host=%d asked=%d recorded=%d", to,
                        hosts.get(to), report.number() == AddressReport.UNASKED ? 0 : 1,
                        report.isRecorded() ? 1 : 0);
            case Check check when check.isProbe() ->
                sim.note(Event.SEND, node, "Check (probe) host=%d", to, hosts.get(to), 0, 0);
            case Check check ->
                sim.note(Event.SEND, node, check.isOfFollower()
                        ? "Check (follower) term=%d number=%d"
                        : "Check (leader) term=%d number=%d", to, message.term(), check.number(),
                        0);
            case CheckReply reply ->
                sim.note(Event.SEND, node, "CheckReply term=%d number=%d good=%d", to,
                        message.term(), reply.number(), reply.isGood() ? 1 : 0);
            case VoteReply reply ->
                sim.note(Event.SEND, node, reply.isPreVote() ? "VoteReply (pre) term=%d granted=%d"
                        : "VoteReply term=%d granted=%d", to, message.term(),
                        reply.isGranted() ? 1 : 0, reply.remainingNs());
            default -> {
            }
        }
    }

    @Override
    public void peers(final List<Peer> next) {
        hosts = next.stream().collect(Collectors.toMap(Peer::id,
                peer -> sim.network.addresses.hostAt(peer.address())));
    }

    /** Sets whether frames that have arrived are held back instead of being polled. */
    void hold(final boolean isToHold) {
        isHeld = isToHold;
    }

    /** Adds an arriving frame to the inbox, or drops it if the inbox is full. */
    void deliver(final byte[] frame, final boolean isBulk) {
        if (control.size() + bulk.size() < INBOX_LIMIT) {
            (isBulk ? bulk : control).add(frame);
        }
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        int heard = 0;
        while (heard < limit && !isHeld && !(control.isEmpty() && bulk.isEmpty())) {
            final byte[] frame = control.isEmpty() ? bulk.remove() : control.remove();
            view.wrap(frame);
            sim.network.onReceived(node, view, frame.length - FRAME_OFFSET);
            handler.onFrame(view, FRAME_OFFSET, frame.length - FRAME_OFFSET);
            heard++;
        }
        return heard;
    }

    void accept(final ClientConnection connection) {
        clients.put(++lastClient, connection);
    }

    /** Ends the connections of all clients, because the process has ended. */
    void endClients(final boolean isHostDown) {
        clients.values().forEach(connection -> connection.onProcessEnded(isHostDown));
    }

    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        if (clients.isEmpty()) {
            return 0;
        }
        clients.values().removeIf(client -> !client.isOpen() && !client.requests.hasFrame());
        int count = 0;
        for (final long client : List.copyOf(clients.keySet())) {    // a pause lets others connect
            count += clients.get(client).requests.poll((frame, offset, length) ->
                    handler.onFrame(client, frame, offset, length), limit - count);
        }
        return count;
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final ClientConnection connection = clients.get(client);
        return connection == null || connection.replies.send(message, body, offset, length);
    }

    /** Returns how many messages with entries or snapshot chunks this transport has accepted. */
    long bodies() {
        return bodies;
    }

    /** Whether a frame has arrived that was not polled. */
    boolean hasFrame() {
        return !control.isEmpty() || !bulk.isEmpty();
    }

    /** Returns how many messages this transport has accepted for sending. */
    long sent() {
        return sent;
    }

    /**
     * Whether this transport has refused a message since the last call. Such a message must be
     * offered again.
     */
    boolean wasRefused() {
        final boolean was = wasRefused;
        wasRefused = false;
        return was;
    }

    @Override
    public int frameCapacity() {
        return sim.conditions.network().frameCapacity();
    }

    @Override
    public TransportCounters counters() {
        return counters;
    }

    @Override
    public void close() {
        control.clear();
        bulk.clear();
    }
}
