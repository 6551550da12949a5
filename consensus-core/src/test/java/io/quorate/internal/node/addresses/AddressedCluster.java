package io.quorate.internal.node.addresses;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.port.ClientHandler;
import io.quorate.port.InMemoryTransport;
import io.quorate.port.Storage;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Nodes in one thread and in virtual time, on a network that delivers by address alone. */
final class AddressedCluster {
    static final long MS = 1_000_000;
    static final long TIMEOUT_MAX = 200 * MS;
    private static final long CLUSTER = 77;

    private final Map<String, Host> hosts = new TreeMap<>();     // that run, by address
    private long nowNs;
    private long identities = 1000;

    /** A process, and its end of the network. */
    final class Host extends InMemoryTransport {
        final int id;
        final String address;
        final Storage disk;
        final List<String> warnings = new ArrayList<>();
        final Set<String> tried = new TreeSet<>();               // addresses of others
        final NodeAgent node;
        int sent;
        int received;
        private final Deque<byte[]> inbox = new ArrayDeque<>();
        private List<Peer> peers = List.of();

        Host(final int id, final String address, final Storage disk, final boolean isJoining,
                final String... file) {
            this.id = id;
            this.disk = disk;
            this.address = address;
            final List<Peer> listed = IntStream.rangeClosed(1, file.length)
                    .mapToObj(member -> new Peer(member, file[member - 1])).toList();
            final Configuration founders = Configuration.of(listed.stream()
                    .filter(peer -> !isJoining || peer.id() != id).map(peer ->
                            Configuration.Member.of(peer.id(), MemberRole.VOTER, peer.address()))
                    .toList());
            ((MemoryVoteStore) disk.votes()).open();
            final NodeDescription parts = new NodeDescription(RaftConfig.of(CLUSTER, id, founders,
                    10 * MS, TIMEOUT_MAX / 2, TIMEOUT_MAX, address.hashCode()),
                    new IngressConfig(256, 256, 64 << 10), disk, this,
                    (index, command, offset, length, reply) -> 0,
                    new Clocks(() -> nowNs, () -> nowNs / MS), NodeCounters.inMemory());
            parts.peers = listed;
            parts.log = (level, text) -> {
                final String line = NodeLog.join(text);
                // Warnings of a missing voter or leader have an explanation in further lines.
                if (level == Level.WARNING && line.lines().count() == 1) {
                    warnings.add(line);
                }
            };
            node = new NodeAgent(parts);
        }

        @Override
        public boolean send(final int to, final Message message) {
            return send(to, message, new UnsafeBuffer(new byte[0]), 0, 0);
        }

        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            message.seal(length);
            final byte[] frame = new byte[message.fixedLength() + length];
            message.buffer().getBytes(0, frame, 0, message.fixedLength());
            body.getBytes(offset, frame, message.fixedLength(), length);
            sent++;
            peers.stream().filter(peer -> peer.id() == to).map(peer -> hosts.get(peer.address()))
                    .filter(host -> host != null && host.id == to)
                    .forEach(host -> host.inbox.add(frame));
            return true;
        }

        @Override
        public int frameCapacity() {
            return 128;                          // so that a log arrives entry by entry
        }

        @Override
        public int poll(final FrameHandler handler, final int limit) {
            final byte[] frame = inbox.poll();
            if (frame == null) {
                return 0;
            }
            received++;
            handler.onFrame(new UnsafeBuffer(frame), 0, frame.length);
            return 1;
        }

        @Override
        public int pollClients(final ClientHandler handler, final int limit) {
            return 0;
        }

        @Override
        public boolean reply(final long client, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return true;
        }

        @Override
        public void peers(final List<Peer> next) {
            peers = next;
            next.forEach(peer -> tried.add(peer.address()));
        }

        @Override
        public TransportCounters counters() {
            return new TransportCounters();
        }

        @Override
        public void close() {
            hosts.remove(address);
        }
    }

    /** Founds a cluster at those addresses, and waits until it is settled. */
    AddressedCluster(final String... file) {
        for (int id = 1; id <= file.length; id++) {
            start(id, newDisk(), file);
        }
        run(3 * TIMEOUT_MAX);
        awaitAgreement();
    }

    Storage newDisk() {
        return diskOf(++identities);
    }

    private static Storage diskOf(final long identity) {
        return new Storage(new MemoryLog(1 << 16, 1 << 12), new MemoryVoteStore(identity),
                new MemorySnapshotStore(CLUSTER));
    }

    Storage copyOf(final Storage disk) {
        final Storage copy = diskOf(disk.votes().identity());
        copy.votes().store(disk.votes().term(), disk.votes().votedFor(), 0);
        final UnsafeBuffer frames = new UnsafeBuffer(0, 0);
        while (copy.log().lastIndex() < disk.log().lastIndex()) {
            final long last = disk.log().read(copy.log().lastIndex() + 1, disk.log().lastIndex(),
                    1, frames);
            copy.log().appendRun(frames, 0, frames.capacity(), last);
        }
        copy.log().endBatch();
        return copy;
    }

    /** Starts a member with a file that has these addresses for members 1, 2 and so on. */
    Host start(final int id, final Storage disk, final String... file) {
        return listen(new Host(id, file[id - 1], disk, false, file));
    }

    /** The same with an empty directory and {@code join = true}. */
    Host join(final int id, final String... file) {
        return listen(new Host(id, file[id - 1], newDisk(), true, file));
    }

    /**
     * Starts one of three members without addresses in its file. Like a build of wire version 4, it
     * follows its log, takes probes for health checks, and reports nothing.
     */
    Host startAsOldBuild(final int id, final String address, final Storage disk) {
        return listen(new Host(id, address, disk, false, "", "", ""));
    }

    private Host listen(final Host host) {
        hosts.put(host.address, host);
        return host;
    }

    /** Stops the process at that address, and returns its disk. */
    Storage stop(final String address) {
        final Host host = at(address);
        host.node.onClose();
        return host.disk;
    }

    Host at(final String address) {
        return hosts.get(address);
    }

    /** The leader of the newest term; null if none leads. */
    Host leader() {
        return hosts.values().stream().filter(host -> host.node.raft().role() == Role.LEADER)
                .max(Comparator.comparingLong(host -> host.node.raft().term())).orElse(null);
    }

    /** Makes the process at that address the leader. */
    void elect(final String address) {
        while (awaitLeader() != at(address)) {
            runUntil(leader().node.transfer(at(address).id)::isDone);
            run(TIMEOUT_MAX);
        }
    }

    Host awaitLeader() {
        runUntil(() -> leader() != null
                && leader().node.raft().commitIndex() == leader().node.raft().lastIndex());
        return leader();
    }

    /** Waits until all processes have the leader's log, and know it to be committed. */
    void awaitAgreement() {
        runUntil(() -> leader() != null && hosts.values().stream().allMatch(
                host -> host.node.raft().commitIndex() == leader().node.raft().lastIndex()));
    }

    ChangeAnswer change(final UnaryOperator<MembershipChange> wanted) {
        final NodeAgent leader = awaitLeader().node;
        final CompletableFuture<ChangeAnswer> answer =
                leader.change(wanted.apply(leader.membership().change()));
        runUntil(answer::isDone);
        return answer.join();
    }

    /** The addresses in the leader's log, by member. */
    List<String> recorded() {
        return awaitLeader().node.raft().configuration().members().stream()
                .map(Configuration.Member::address).toList();
    }

    void run(final long ns) {
        final long endNs = nowNs + ns;
        runUntil(() -> nowNs >= endNs);
    }

    /** Lets time pass until it is so, or fails after a hundred election timeouts. */
    void runUntil(final BooleanSupplier condition) {
        final long deadlineNs = nowNs + 100 * TIMEOUT_MAX;
        while (!condition.getAsBoolean()) {
            if (nowNs > deadlineNs) {
                throw new AssertionError("not in time: " + hosts.values().stream()
                        .map(host -> host.address + " " + host.node.explain()).toList());
            }
            hosts.values().forEach(host -> host.node.doWork());
            nowNs += MS / 2;
        }
    }
}
