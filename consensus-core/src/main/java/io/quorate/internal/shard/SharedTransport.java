package io.quorate.internal.shard;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sockets.OpensTcpPort;
import io.quorate.port.ClientHandler;
import io.quorate.port.Lendable;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.port.Wakeable;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * One transport for all groups of a node, so that their messages travel together: what the groups
 * send to a member in one round of their loop leaves in as few datagrams as possible. Each message
 * names its group by the cluster id in its header.
 *
 * <p>The first group opens the transport, the last one that closes ends it. {@link #receive}, which
 * each loop calls once a round, reads what has arrived for all groups; {@link #flush} ends a round.
 * Several loops may call at the same time; a lock lets one of them in.
 *
 * <p>A group that is far behind loses frames instead of holding up the others
 * ({@link FrameBacklog}). An error of the transport, whichever call meets it, is thrown to each
 * group at its next poll.
 */
public final class SharedTransport implements OpensTcpPort, Wakeable {
    private static final int MEMBER_FRAMES = 1024;       // in one round
    private static final int CLIENT_FRAMES = 4096;
    private static final int PIECE = 8 << 10;            // more than passes on a path that blocks
    private static final long UNASKED = -1;

    private final TransportFactory source;
    private final long clusterId;
    private final int backlogBytes;
    private final NanoClock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Long2ObjectHashMap<Group> groupById = new Long2ObjectHashMap<>();
    private final List<Group> groups = new ArrayList<>();        // open, in the order of opening
    private final Long2LongHashMap entryBytesByMember = new Long2LongHashMap(UNASKED);
    private final Transport.FrameHandler onMember = (frame, offset, length) -> {
        countEntries(frame, offset, length);
        final Group group = groupOf(frame, offset, length);
        if (group != null && group.isOpen && !group.frames.add(0, frame, offset, length)) {
            group.dropped.incrementAndGet();
        }
    };
    private final ClientHandler onClient = (client, frame, offset, length) -> {
        final Group group = groupOf(frame, offset, length);
        if (group != null && group.isOpen && !group.requests.add(client, frame, offset, length)) {
            group.dropped.incrementAndGet();
            group.shared.disconnectClient(client);
        }
    };
    private volatile Transport transport;                // null while no group is open
    private volatile Throwable failure;
    private volatile Runnable launched;                  // null once the loops run
    private boolean isRunningLaunched;

    /**
     * Opens transports of that factory, as the cluster of that id.
     *
     * @param backlogBytes how much may wait for one group, of members and of clients each
     */
    public SharedTransport(final TransportFactory source, final long clusterId,
            final int backlogBytes, final NanoClock clock) {
        this.backlogBytes = backlogBytes;
        this.clock = clock;
        this.source = source;
        this.clusterId = clusterId;
    }

    @Override
    public List<String> names() {
        return source.names();
    }

    @Override
    public boolean isLendable() {
        return Lendable.is(source);
    }

    @Override
    public Transport open(final Settings settings) {
        lock.lock();
        try {
            if (transport == null) {
                transport = source.open(settings.withClusterId(clusterId));
            }
            final Group group = new Group(transport);
            groupById.put(settings.clusterId(), group);
            groups.add(group);
            return group;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns a check of whether a group has messages to receive or to resend. Use it on the thread
     * that runs the group.
     */
    public BooleanSupplier inputOf(final long groupId) {
        return group(groupId)::hasInput;
    }

    /**
     * Returns a supplier of the number of frames that were dropped as an open group was behind. Any
     * thread may call it.
     */
    public LongSupplier droppedOf(final long groupId) {
        return group(groupId).dropped::get;
    }

    /**
     * Sets what runs the groups that are launched while the next one waits for a repair; null when
     * all are launched. Another member may need them for its own repair.
     */
    public void whileLaunching(final Runnable cycles) {
        launched = cycles;
    }

    private void runLaunched() {
        isRunningLaunched = true;
        try {
            receive();
            launched.run();
            flush();
        } finally {
            isRunningLaunched = false;
        }
    }

    /** Sets what wakes the loop of a group after frames for that group were received. */
    void wakeBy(final long groupId, final Runnable waker) {
        group(groupId).waker = waker;
    }

    private Group group(final long groupId) {
        lock.lock();
        try {
            return groupById.get(groupId);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reads what has arrived, for all groups. Does nothing while another loop does so.
     *
     * @return the amount of work done
     */
    int receive() {
        if (!lock.tryLock()) {
            return 0;
        }
        try {
            if (transport == null || failure != null || isPaused()) {
                return 0;
            }
            final int work = transport.poll(onMember, MEMBER_FRAMES)
                    + transport.pollClients(onClient, CLIENT_FRAMES);
            if (work > 0) {
                wakeReceivers();
            }
            return work;
        } catch (final RuntimeException | Error e) {
            failure = e;                                 // each group learns of it and stops
            return 1;
        } finally {
            lock.unlock();
        }
    }

    private void countEntries(final DirectBuffer frame, final int offset, final int length) {
        if (length > AppendEntries.LENGTH_FIXED
                && Message.typeOf(frame, offset) == MessageType.APPEND_ENTRIES) {
            final int sender = Message.senderOf(frame, offset);
            final long before = entryBytesByMember.get(sender);
            if (before != UNASKED) {
                entryBytesByMember.put(sender, before + length);
            }
        }
    }

    private void wakeReceivers() {
        for (int i = 0; i < groups.size(); i++) {
            final Group group = groups.get(i);
            if (group.hasReceived) {
                group.hasReceived = false;
                group.waker.run();
            }
        }
    }

    /** Sends what the groups have offered. Call it once a round, after all groups. */
    void flush() {
        lock.lock();
        try {
            if (transport != null && failure == null) {
                transport.flush();
            }
        } catch (final RuntimeException | Error e) {
            failure = e;
        } finally {
            lock.unlock();
        }
    }

    private boolean isPaused() {
        for (int i = 0; i < groups.size(); i++) {
            final Group group = groups.get(i);
            if (group.frames.pausesReading() || group.requests.pausesReading()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the group that a frame names, and marks it to be woken. Frames of other clusters go
     * to the first group, which counts them. Returns null for those while groups are launched.
     */
    private Group groupOf(final DirectBuffer frame, final int offset, final int length) {
        final Group named = length < Message.HEADER_LENGTH ? null
                : groupById.get(Message.clusterIdOf(frame, offset));
        if (named == null && launched != null) {
            return null;
        }
        final Group receiver = named == null ? groups.get(0) : named;
        receiver.hasReceived = true;
        return receiver;
    }

    /** Waits for messages of any group. Holds the lock, so see {@link IdleLoops}. */
    @Override
    public boolean await(final long timeoutNs) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            return transport != null && failure == null && transport.await(timeoutNs);
        } catch (final RuntimeException | Error e) {
            failure = e;
            return true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void wake() {
        final Transport open = transport;
        if (open != null) {
            open.wake();
        }
    }

    /**
     * Connects to the members of all groups. If groups name different addresses for a member, the
     * first group's wins.
     */
    private void connectAll() {
        final Map<Integer, Peer> all = new TreeMap<>();
        for (final Group group : groups) {
            for (final Peer peer : group.peers) {
                all.merge(peer.id(), peer,
                        (first, later) -> first.address().isEmpty() ? later : first);
            }
        }
        transport.peers(List.copyOf(all.values()));
    }

    private void leave(final Group group) {
        if (groups.remove(group) && groups.isEmpty()) {
            groupById.clear();
            transport.close();
            transport = null;
        }
    }

    /** What one group has of the transport. */
    private final class Group extends SharedConnectionsView {
        private final FrameBacklog frames = new FrameBacklog(lock, backlogBytes, clock);
        private final FrameBacklog requests = new FrameBacklog(lock, backlogBytes, clock);
        private final AtomicLong dropped = new AtomicLong();
        private List<Peer> peers = List.of();
        private boolean isOpen = true;
        private boolean hasReceived;                     // in the current call of receive()
        private volatile Runnable waker = () -> {};
        private boolean isRefused;                       // a message, since the last poll
        private FrameHandler handler;
        private final ClientHandler toHandler =
                (member, frame, offset, length) -> handler.onFrame(frame, offset, length);

        Group(final Transport shared) {
            super(shared, lock, groups.isEmpty());
        }

        boolean hasInput() {
            return isOpen
                    && (isRefused || failure != null || frames.hasFrames() || requests.hasFrames());
        }

        private boolean noteIfRefused(final boolean isSent) {
            isRefused |= !isSent;
            return isSent;
        }

        @Override
        public int poll(final FrameHandler frameHandler, final int limit) {
            isRefused = false;
            if (launched != null && !isRunningLaunched) {
                runLaunched();
            }
            if (failure != null) {
                LangUtil.rethrowUnchecked(failure);
            }
            handler = frameHandler;
            return frames.drain(toHandler, limit);
        }

        @Override
        public int pollClients(final ClientHandler clientHandler, final int limit) {
            return requests.drain(clientHandler, limit);
        }

        @Override
        public boolean send(final int to, final Message message) {
            lock.lock();
            try {
                return noteIfRefused(shared.send(to, message));
            } finally {
                lock.unlock();
            }
        }

        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            lock.lock();
            try {
                return noteIfRefused(shared.send(to, message, body, offset, length));
            } finally {
                lock.unlock();
            }
        }

        @Override
        public boolean reply(final long client, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            lock.lock();
            try {
                return noteIfRefused(shared.reply(client, message, body, offset, length));
            } finally {
                lock.unlock();
            }
        }

        /** The entries of all groups count, as those of one may wait behind those of the others. */
        @Override
        public long piecesFrom(final int memberId) {
            lock.lock();
            try {
                return shared.piecesFrom(memberId)
                        + entryBytesByMember.computeIfAbsent(memberId, (long first) -> 0) / PIECE;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public int frameCapacity() {
            return shared.frameCapacity();
        }

        @Override
        public void peers(final List<Peer> next) {
            lock.lock();
            try {
                peers = List.copyOf(next);
                connectAll();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                isOpen = false;
                leave(this);
            } finally {
                lock.unlock();
            }
        }
    }
}
