package io.quorate.internal.locks.state;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.liveness.TcpLivenessFactory;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.port.Liveness;
import io.quorate.port.TransportFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Role;
import io.quorate.security.Keyring;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Watches the processes of the sessions' owners, by the links with which members watch each other,
 * and has the leader end the sessions of one that has died. Every member watches, because only a
 * connection that was open proves anything, and any member may lead next. A link repeats its report
 * while the process stays away, so a command that is lost is submitted again.
 *
 * <p>It is no part of the replicated state. Its thread starts with the first owner that listens.
 */
public final class SessionOwnerMonitor implements AutoCloseable {
    /** Stands for the cluster's id on these links; an owner's random id tells listeners apart. */
    public static final long LINK_ID = 0x51_4C_4F_43_4B_53L;
    private static final int WINDOW = 64;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Long, SessionOwnerAddress> bySession = new ConcurrentHashMap<>();
    private RaftNode node;                               // null until it is launched
    private volatile Thread thread;
    private volatile boolean isChanged;
    private volatile boolean isClosed;

    /** Starts monitoring on behalf of the node {@code launched}. Any thread may call it. */
    public synchronized void start(final RaftNode launched) {
        node = launched;
        wake();
    }

    void add(final long session, final SessionOwnerAddress address) {
        if (!address.address().isEmpty()) {
            bySession.put(session, address);
            wake();
        }
    }

    void remove(final long session) {
        if (bySession.remove(session) != null) {
            wake();
        }
    }

    private synchronized void wake() {
        isChanged = true;
        if (thread == null && node != null && !bySession.isEmpty() && !isClosed) {
            final RaftNode member = node;
            thread = new Thread(() -> run(member), "quorate-owner-monitor");
            thread.setDaemon(true);
            thread.start();
        }
        LockSupport.unpark(thread);
    }

    private void run(final RaftNode member) {
        while (!isClosed) {
            try (Liveness links = new TcpLivenessFactory().watch(
                    new TransportFactory.Settings("", LINK_ID, 0, List.of(), Map.of(),
                            TransportFactory.Settings.BODY_MAX, Keyring.OFF));
                    Submitter submitter = member.submitter(WINDOW)) {
                watch(member, links, submitter);
            } catch (final RuntimeException e) {
                if (member.isRunning()) {
                    System.getLogger("io.quorate.locks").log(Level.WARNING, "cannot monitor session"
                            + " owners, so an owner's death is noticed only when its session times"
                            + " out: " + e);
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    private void watch(final RaftNode member, final Liveness links, final Submitter submitter) {
        links.wakeBy(() -> LockSupport.unpark(thread));
        final Liveness.LostHandler onLost = owner -> {
            if (member.role() == Role.LEADER) {
                endSessions(owner, submitter);
            }
        };
        isChanged = true;
        while (!isClosed) {
            submitter.poll(answer -> {}, WINDOW);
            links.poll(onLost);
            if (isChanged) {
                isChanged = false;
                links.peers(bySession.values().stream().distinct()
                        .map(owner -> new Peer(owner.id(), owner.address())).toList());
            }
            LockSupport.park();
        }
    }

    private void endSessions(final int owner, final Submitter submitter) {
        bySession.forEach((session, address) -> {
            if (address.id() == owner) {
                final byte[] command = CoordinatorRequest.of(Opcode.OWNER_DIED)
                        .withSession(session).encode();
                submitter.submit(session, new UnsafeBuffer(command), 0, command.length);
            }
        });
    }

    /** Ends the thread soon, and does not wait for it. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
