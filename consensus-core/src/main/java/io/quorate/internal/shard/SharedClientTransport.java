package io.quorate.internal.shard;

import io.quorate.port.ClientHandler;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import io.quorate.port.Wakeable;
import io.quorate.wire.Message;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * One client's connections to the members, for its clients of all shards: {@link SharedTransport}
 * for a client. For one thread, which calls {@link #receive} once a round; any thread may wake it.
 */
public final class SharedClientTransport implements TransportFactory, Wakeable {
    private static final int FRAMES = 1024;              // in one round

    private final TransportFactory source;
    private final Long2ObjectHashMap<Group> groupById = new Long2ObjectHashMap<>();
    private final Transport.FrameHandler onFrame = this::onFrame;
    private final MemberAddressMerger known = new MemberAddressMerger();
    private int unlisted;                                // the newest, which each group is told
    private ClientTransport transport;                   // null before the first group

    /** Opens the transport of that factory when the first client connects. */
    public SharedClientTransport(final TransportFactory source) {
        this.source = source;
    }

    @Override
    public List<String> names() {
        return source.names();
    }

    @Override
    public Transport open(final Settings settings) {
        throw new TransportException("this transport is for clients; a member has its own");
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        if (transport == null) {
            transport = source.openClient(settings);
        }
        final Group group = new Group();
        known.update(group, settings.members(), System.nanoTime());
        groupById.put(settings.clusterId(), group);
        return group;
    }

    /**
     * Returns a check of whether a group's client has work: a reply, a message to resend, or a lost
     * connection. Use it on the thread that runs the clients.
     */
    public BooleanSupplier inputOf(final long groupId) {
        return groupById.get(groupId)::hasInput;
    }

    /** Reads the replies that have arrived, for all groups; returns the amount of work done. */
    public int receive() {
        return transport.poll(onFrame, FRAMES);
    }

    /** Sends the requests of all groups. Call it once a round, after all clients. */
    public void flush() {
        transport.flush();
    }

    private void onFrame(final DirectBuffer frame, final int offset, final int length) {
        final Group group = length < Message.HEADER_LENGTH ? null
                : groupById.get(Message.clusterIdOf(frame, offset));
        if (group != null) {
            group.frames.add(0, frame, offset, length);
        }
    }

    @Override
    public boolean await(final long timeoutNs) {
        return transport.await(timeoutNs);
    }

    @Override
    public void wake() {
        transport.wake();
    }

    /** What the client of one group has of the connections. */
    private final class Group implements ClientTransport {
        private final FrameQueue frames = new FrameQueue();
        private Transport.FrameHandler handler;
        private int unlistedSeen;
        private volatile boolean isWoken;
        private boolean isRefused;                       // a request, since the last poll
        private final ClientHandler toHandler =
                (member, frame, offset, length) -> handler.onFrame(frame, offset, length);

        boolean hasInput() {
            return isRefused || isWoken || frames.hasFrames();
        }

        @Override
        public boolean send(final int member, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            final boolean isSent = transport.send(member, message, body, offset, length);
            isRefused |= !isSent;
            return isSent;
        }

        @Override
        public boolean connect(final int member) {
            final boolean isConnected = transport.connect(member);
            isRefused |= !isConnected;
            return isConnected;
        }

        @Override
        public int breaksOf(final int member) {
            return transport.breaksOf(member);
        }

        @Override
        public boolean isRefusedBy(final int member) {
            return transport.isRefusedBy(member);
        }

        @Override
        public int unlistedMember() {
            final int found = transport.unlistedMember();
            unlisted = found == 0 ? unlisted : found;
            final int news = unlisted == unlistedSeen ? 0 : unlisted;
            unlistedSeen = unlisted;
            return news;
        }

        @Override
        public boolean isSealing() {
            return transport.isSealing();
        }

        @Override
        public boolean canChangeMembers() {
            return transport.canChangeMembers();
        }

        @Override
        public void members(final List<Peer> members) {
            transport.members(known.update(this, members, System.nanoTime()));
        }

        @Override
        public String routeTo(final String address) {
            return transport.routeTo(address);
        }

        @Override
        public int frameCapacity() {
            return transport.frameCapacity();
        }

        @Override
        public int poll(final Transport.FrameHandler frameHandler, final int limit) {
            handler = frameHandler;
            isWoken = false;
            isRefused = false;
            if (frames.isExchangeDue()) {
                frames.exchange();
            }
            return frames.drain(toHandler, limit);
        }

        @Override
        public long arrivingNs(final int member) {
            return transport.arrivingNs(member);
        }

        @Override
        public void flush() {
            // the loop flushes once for all groups
        }

        @Override
        public boolean await(final long timeoutNs) {
            return false;
        }

        @Override
        public void wake() {
            isWoken = true;
            transport.wake();
        }

        @Override
        public void close() {
            groupById.values().remove(this);
            if (groupById.isEmpty()) {
                transport.close();
            }
        }
    }
}
