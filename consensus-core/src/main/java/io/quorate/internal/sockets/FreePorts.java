package io.quorate.internal.sockets;

import io.quorate.port.TransportFactory.Peer;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds free ports on this host, for tests, examples and benchmarks. They are below the range that
 * the system assigns by itself, so that no outgoing socket takes a port on which a member is about
 * to listen. The port 1,000 above each is free too, for a member's TCP port, and is never found
 * itself. Any thread.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int COUNT = 22_000;             // Linux assigns ports from 32,768 on
    private static final int OFFSET = TcpSettings.USUAL_OFFSET;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    /** Lets a process find each port once, and two processes seldom the same one. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private FreePorts() {
    }

    /**
     * Finds that many different ports on 127.0.0.1 on which no process listens, by UDP or by TCP.
     *
     * @throws IllegalStateException if there are fewer
     */
    public static List<Integer> find(final int count) {
        final List<Integer> ports = new ArrayList<>();
        for (int tried = 0; ports.size() < count; tried++) {
            if (tried == COUNT / 2) {
                throw new IllegalStateException("127.0.0.1 has only " + ports.size() + " of "
                        + count + " free ports from " + FIRST + " to " + (FIRST + COUNT - 1)
                        + "; stop the processes that use the others");
            }
            final int next = Math.floorMod(NEXT.getAndIncrement(), COUNT / 2);
            final int port = FIRST + next + next / OFFSET * OFFSET;
            if (isFree(port) && isFree(port + OFFSET)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean isFree(final int port) {
        try (DatagramSocket udp = new DatagramSocket(port, LOOPBACK);
                ServerSocket tcp = new ServerSocket(port, 1, LOOPBACK)) {
            return udp.isBound() && tcp.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }

    /** The members 1 to {@code count}, each with a free port. */
    public static List<Peer> members(final int count) {
        final List<Peer> members = new ArrayList<>();
        for (final int port : find(count)) {
            members.add(new Peer(members.size() + 1, "127.0.0.1:" + port));
        }
        return members;
    }
}
