package io.quorate.internal.loopback;

import io.quorate.port.ClientTransport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Connects members and clients of one JVM: it knows the current inbox of each. Any thread may call.
 *
 * <p>Members that are configured by name alone share the network of {@link #ofCluster}. One created
 * by {@code new} is private to the code that holds it.
 */
public final class LoopbackNetwork {
    private static final ConcurrentMap<Long, LoopbackNetwork> OF_CLUSTER =
            new ConcurrentHashMap<>();

    private static final AtomicReference<LoopbackInbox> CLOSED = new AtomicReference<>();

    private final ConcurrentMap<Integer, AtomicReference<LoopbackInbox>> inboxes =
            new ConcurrentHashMap<>();
    // The members' inboxes for clients' requests, and the clients' for replies.
    private final ConcurrentMap<Integer, AtomicReference<LoopbackInbox>> requestInboxes =
            new ConcurrentHashMap<>();
    private final ConcurrentMap<Integer, AtomicReference<LoopbackInbox>> replyInboxes =
            new ConcurrentHashMap<>();
    private final AtomicInteger clients = new AtomicInteger();

    /** The network that all members of that cluster in this JVM share. */
    public static LoopbackNetwork ofCluster(final long clusterId) {
        return OF_CLUSTER.computeIfAbsent(clusterId, id -> new LoopbackNetwork());
    }

    /**
     * Opens a member's transport, which receives only what is sent from now on.
     *
     * @param self    the member
     * @param members its first peers; the member itself may be among them
     * @throws TransportException if the member is already open
     */
    public LoopbackTransport open(final int self, final Collection<Integer> members) {
        final AtomicReference<LoopbackInbox> registration = inboxOf(self);
        final LoopbackInbox inbox = new LoopbackInbox();
        if (!registration.compareAndSet(null, inbox)) {
            throw new TransportException("member " + self + " is already open on this loopback"
                    + " network; close it first, or give this one another id");
        }
        final LoopbackInbox requests = new LoopbackInbox();
        requestInbox(self).set(requests);
        final LoopbackTransport transport =
                new LoopbackTransport(this, self, inbox, requests);
        transport.peers(members.stream().map(id -> new Peer(id, "")).toList());
        return transport;
    }

    /**
     * Opens a client's transport.
     *
     * @param members the members that it may send to
     */
    public ClientTransport openClient(final Collection<Integer> members) {
        final int number = clients.incrementAndGet();
        final LoopbackInbox inbox = new LoopbackInbox();
        final AtomicReference<LoopbackInbox> registration = new AtomicReference<>(inbox);
        replyInboxes.put(number, registration);
        final LoopbackClient client = new LoopbackClient(number, registration, this::requestInbox,
                () -> replyInboxes.remove(number));
        client.members(members.stream().map(id -> new Peer(id, "")).toList());
        return client;
    }

    /** A client's inbox; the reference holds null if the client is closed. */
    AtomicReference<LoopbackInbox> client(final int number) {
        return replyInboxes.getOrDefault(number, CLOSED);
    }

    /** Removes a closed member's inbox for clients. */
    void close(final int member, final LoopbackInbox requests) {
        requestInbox(member).compareAndSet(requests, null);
    }

    private AtomicReference<LoopbackInbox> requestInbox(final int member) {
        return requestInboxes.computeIfAbsent(member, id -> new AtomicReference<>());
    }

    AtomicReference<LoopbackInbox> inboxOf(final int member) {
        return inboxes.computeIfAbsent(member, id -> new AtomicReference<>());
    }
}
