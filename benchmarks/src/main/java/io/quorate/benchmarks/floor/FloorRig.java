package io.quorate.benchmarks.floor;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.quorate.benchmarks.load.LoadTarget;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.internal.aeron.driver.AeronDirectory;
import io.quorate.internal.aeron.driver.DriverSettings;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.results.Links;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * The least work of any majority log: a leader and two followers that copy, send, copy, acknowledge
 * and count. One thread runs them, their client and, unless it has its own, the media driver. There
 * is no term, vote, index, checksum or state machine; whatever Raft costs comes on top.
 * <pre>
 *   offer ──► leader's log ──► follower's log, twice
 *                 ▲                  │
 *   completed ◄── counted ◄── acknowledged
 * </pre>
 */
public final class FloorRig implements LoadTarget {
    private static final int FOLLOWERS = 2;
    private static final int ENTRIES = 100;             // stream ids
    private static final int ACKNOWLEDGEMENTS = 200;    // and of each follower, one more each
    private static final int REQUESTS = 300;
    private static final int COUNTS = 301;
    private static final int LEGS_IN_PROCESS = 2;
    private static final int LEGS_OF_NETWORK = 4;
    private static final int REQUEST_BYTES_MAX = 256 << 10;
    /** The driver counts bytes as work. After that many, more datagrams are likely to wait. */
    private static final int BUSY_BYTES = 1024;
    private static final int DRIVER_RUNS_MAX = 256;
    private static final int CYCLES_BETWEEN_KEEPALIVES = 64;
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(10);

    private final TempDataDirectory directory;
    private final MediaDriver driver;
    private final AgentInvoker invoker;                 // null: it has a thread of its own
    private final Aeron aeron;
    private final FloorLog[] logs = new FloorLog[1 + FOLLOWERS];
    private final FloorFollower[] followers = new FloorFollower[FOLLOWERS];
    private final FloorLeader leader;
    private final FloorClientEndpoint endpoint;       // null: the client is in the leader's process
    private final FloorClient client;                   // likewise
    private int turns;

    /**
     * Starts and connects all parts.
     *
     * @param transport {@code aeron-udp} or {@code aeron-ipc}
     * @param links     the length of a datagram
     * @param payload   bytes of each command, 1 to 1 MiB
     * @param legs      that a command takes: 2, or 4 with its client on the network too
     * @param hasDriverThread whether the media driver has a thread of its own
     * @param parent    where the logs' directory is made; it is removed by {@link #close}
     */
    public FloorRig(final String transport, final Links links, final int payload, final int legs,
            final boolean hasDriverThread, final Path parent) {
        requireLegs(legs, payload);
        final List<String> channels = channels(transport);
        directory = TempDataDirectory.in(parent, "floor");
        driver = MediaDriver.launchEmbedded(driverContext()
                .mtuLength(links.datagramBytes())
                .threadingMode(hasDriverThread ? ThreadingMode.SHARED
                        : ThreadingMode.INVOKER));
        invoker = driver.sharedAgentInvoker();
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .driverAgentInvoker(invoker));
        for (int i = 0; i < logs.length; i++) {
            logs[i] = new FloorLog(directory.path().resolve("log-" + i), payload);
        }
        leader = connect(channels);
        endpoint = legs == LEGS_IN_PROCESS ? null : new FloorClientEndpoint(leader,
                aeron.addSubscription(channels.get(0), REQUESTS),
                aeron.addExclusivePublication(channels.get(1 + FOLLOWERS), COUNTS), payload);
        client = legs == LEGS_IN_PROCESS ? null : new FloorClient(
                aeron.addExclusivePublication(channels.get(0), REQUESTS),
                aeron.addSubscription(channels.get(1 + FOLLOWERS), COUNTS), payload);
        awaitConnections();
    }

    /** Refuses legs that the floor cannot have, or not with that payload. */
    public static void requireLegs(final int legs, final int payload) {
        if (legs != LEGS_IN_PROCESS && legs != LEGS_OF_NETWORK) {
            throw new IllegalArgumentException("legs must be 2, or 4 for a client on the network,"
                    + " not " + legs);
        }
        if (legs == LEGS_OF_NETWORK && payload > REQUEST_BYTES_MAX) {
            throw new IllegalArgumentException("with legs=4, payload must be at most "
                    + REQUEST_BYTES_MAX + " bytes, not " + payload);
        }
    }

    private static MediaDriver.Context driverContext() {
        final int socketBytes = DriverSettings.grantedBuffer();
        return new MediaDriver.Context()
                .aeronDirectoryName(AeronDirectory.unused())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .sharedIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .termBufferSparseFile(false)
                .publicationTermBufferLength(4 << 20)
                .ipcTermBufferLength(4 << 20)
                .initialWindowLength(socketBytes)
                .socketRcvbufLength(socketBytes)
                .socketSndbufLength(socketBytes)
                .ipcMtuLength(32 << 10);
    }

    /** The channels of the leader, each follower and the client. */
    private static List<String> channels(final String transport) {
        return switch (transport) {
            case "aeron-udp" -> FreePorts.find(1 + FOLLOWERS + 1).stream()
                    .map(port -> "aeron:udp?endpoint=127.0.0.1:" + port).toList();
            case "aeron-ipc" -> Collections.nCopies(1 + FOLLOWERS + 1, CommonContext.IPC_CHANNEL);
            default -> throw new IllegalArgumentException("transport must be aeron-udp or"
                    + " aeron-ipc for the floor, not '" + transport + "'");
        };
    }

    private FloorLeader connect(final List<String> channels) {
        final ExclusivePublication[] entries = new ExclusivePublication[FOLLOWERS];
        final Subscription[] acknowledgements = new Subscription[FOLLOWERS];
        for (int i = 0; i < FOLLOWERS; i++) {
            final int acknowledgementStream = ACKNOWLEDGEMENTS + i;
            acknowledgements[i] = aeron.addSubscription(channels.get(0), acknowledgementStream);
            final Subscription received = aeron.addSubscription(channels.get(1 + i), ENTRIES + i);
            entries[i] = aeron.addExclusivePublication(channels.get(1 + i), ENTRIES + i);
            followers[i] = new FloorFollower(logs[1 + i], received,
                    aeron.addExclusivePublication(channels.get(0), acknowledgementStream));
        }
        return new FloorLeader(logs[0], entries, acknowledgements);
    }

    private void awaitConnections() {
        final long startNs = System.nanoTime();
        while (!isConnected()) {
            turn();
            if (System.nanoTime() - startNs > CONNECT_NS) {
                close();
                throw new IllegalStateException("the members of the Floor benchmark did not connect"
                        + " to each other within 10 s; is UDP on 127.0.0.1 blocked?");
            }
        }
    }

    private boolean isConnected() {
        return leader.isConnected() && followers[0].isConnected() && followers[1].isConnected()
                && (endpoint == null || endpoint.isConnected() && client.isConnected());
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        return client == null ? leader.take(command, offset, length)
                : client.take(command, offset, length);
    }

    @Override
    public void turn() {
        if (client == null) {
            agree();
            return;
        }
        client.send();
        invoke();
        endpoint.receive();
        agree();
        endpoint.sendCount();
        invoke();
        client.receive();
    }

    private void agree() {
        leader.ship();
        invoke();
        for (final FloorFollower follower : followers) {
            follower.turn();
        }
        invoke();
        leader.receive();
    }

    private void invoke() {
        if (invoker != null) {
            int runs = 1;                                // each moves one datagram of a channel
            while (invoker.invoke() >= BUSY_BYTES && runs < DRIVER_RUNS_MAX) {
                runs++;
            }
        }
        if (++turns % CYCLES_BETWEEN_KEEPALIVES == 0) {
            aeron.conductorAgentInvoker().invoke();
        }
    }

    @Override
    public long completed() {
        return client == null ? leader.committed() : client.completed();
    }

    @Override
    public void close() {
        aeron.close();
        driver.close();
        for (final FloorLog log : logs) {
            log.close();
        }
        directory.close();
    }

    @Override
    public String toString() {
        return "floor of " + logs[0].position() + " bytes";
    }

    /** Copies received commands into its log and acknowledges its position. */
    private static final class FloorFollower {
        private static final int FRAGMENT_LIMIT = 256;

        private final FloorLog log;
        private final Subscription entries;
        private final ExclusivePublication acknowledgements;
        private final UnsafeBuffer acknowledgement = new UnsafeBuffer(new byte[Long.BYTES]);
        private final FragmentHandler copy;
        private long acknowledged;

        FloorFollower(final FloorLog log, final Subscription entries,
                final ExclusivePublication acknowledgements) {
            this.log = log;
            this.entries = entries;
            this.acknowledgements = acknowledgements;
            this.copy = (buffer, offset, length, header) -> log.append(buffer, offset, length);
        }

        boolean isConnected() {
            return entries.isConnected() && acknowledgements.isConnected();
        }

        void turn() {
            entries.poll(copy, FRAGMENT_LIMIT);
            if (log.position() > acknowledged) {
                acknowledgement.putLong(0, log.position());
                if (acknowledgements.offer(acknowledgement, 0, Long.BYTES) > 0) {
                    acknowledged = log.position();
                }
            }
        }
    }

    /**
     * The leader's end of a client's connection: receives commands and sends back the commit count.
     */
    private static final class FloorClientEndpoint {
        private static final int FRAGMENT_LIMIT = 256;

        private final FloorLeader leader;
        private final Subscription requests;
        private final ExclusivePublication counts;
        private final UnsafeBuffer count = new UnsafeBuffer(new byte[Long.BYTES]);
        private final FragmentHandler take = new ImageFragmentAssembler(
                (buffer, offset, length, header) -> take(buffer, offset, length));
        private final int requestLength;
        private long told;

        FloorClientEndpoint(final FloorLeader leader, final Subscription requests,
                final ExclusivePublication counts, final int payload) {
            requestLength = FloorClient.requestLength(counts, payload);
            this.leader = leader;
            this.requests = requests;
            this.counts = counts;
        }

        boolean isConnected() {
            return requests.isConnected() && counts.isConnected();
        }

        void receive() {
            int fragments = 0;
            while (fragments < FRAGMENT_LIMIT && leader.hasRoom(requestLength)
                    && requests.poll(take, 1) > 0) {
                fragments++;
            }
        }

        private void take(final DirectBuffer buffer, final int offset, final int length) {
            int at = offset;
            while (at < offset + length) {
                final int command = buffer.getInt(at);
                leader.take(buffer, at + Integer.BYTES, command);
                at += FloorClient.frameLength(command);
            }
        }

        void sendCount() {
            count.putLong(0, leader.committed());
            if (leader.committed() > told && counts.offer(count, 0, Long.BYTES) > 0) {
                told = leader.committed();
            }
        }
    }

    /**
     * Sends the commands of one cycle to the leader in full datagrams; receives the commit count.
     */
    private static final class FloorClient {
        private static final int FRAGMENT_LIMIT = 256;

        private final ExclusivePublication requests;
        private final Subscription counts;
        private final UnsafeBuffer gathered;
        private final FragmentHandler receive =
                (buffer, offset, length, header) -> completed(buffer.getLong(offset));
        private int length;
        private long completed;

        FloorClient(final ExclusivePublication requests, final Subscription counts,
                final int payload) {
            this.requests = requests;
            this.counts = counts;
            gathered = new UnsafeBuffer(new byte[requestLength(requests, payload)]);
        }

        /** The length of the longest request: a datagram, or one command if that is longer. */
        static int requestLength(final ExclusivePublication publication, final int payload) {
            return Math.max(publication.maxPayloadLength(), frameLength(payload));
        }

        boolean isConnected() {
            return requests.isConnected() && counts.isConnected();
        }

        /** Adds a command to the datagram; sends the datagram first if it is full. */
        boolean take(final DirectBuffer command, final int offset, final int commandLength) {
            final int frame = frameLength(commandLength);
            if (length + frame > gathered.capacity() && !send()) {
                return false;
            }
            gathered.putInt(length, commandLength);
            gathered.putBytes(length + Integer.BYTES, command, offset, commandLength);
            length += frame;
            return true;
        }

        /** The bytes that a command takes in a datagram. */
        static int frameLength(final int commandLength) {
            return BitUtil.align(Integer.BYTES + commandLength, Long.BYTES);
        }

        /** Sends the datagram; false if there is no room yet. */
        boolean send() {
            if (length > 0 && requests.offer(gathered, 0, length) > 0) {
                length = 0;
            }
            return length == 0;
        }

        void receive() {
            counts.poll(receive, FRAGMENT_LIMIT);
        }

        private void completed(final long count) {
            completed = count;
        }

        /** How many commands the leader has reported as committed. */
        long completed() {
            return completed;
        }
    }
}
