package io.quorate.node;

import io.quorate.Await;
import io.quorate.client.ChangedRequests;
import io.quorate.client.QuorateClient;
import io.quorate.internal.abilities.OperatorCommands;
import io.quorate.internal.node.config.Settings;
import io.quorate.port.Durability;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.security.ClearText;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.Right;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import io.quorate.transport.loopback.LoopbackTransportFactory;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Three members with keys in one thread. Their loopback transport encrypts nothing: it names the
 * key behind each connection as a transport that seals would, by what the test has
 * connected.
 */
final class KeyedCluster implements TransportFactory, AutoCloseable {
    private static final AtomicLong CLUSTERS = new AtomicLong(41_000);
    private static final long STEP_NS = 2_000_000;
    private static final Map<String, OwnKey> KEYS = new ConcurrentHashMap<>();
    static final KeyList LIST = KeyList.of(member(1), member(2), member(3),
            client("root", Right.ADMIN), client("shop", Right.WRITE), client("mill", Right.WRITE),
            client("viewer", Right.READ));

    final long clusterId = CLUSTERS.incrementAndGet();
    final Map<Integer, RaftNode> nodes = new TreeMap<>();
    final Map<Integer, Keyring> keyrings = new TreeMap<>();
    final Map<Integer, SenderMachine> machines = new TreeMap<>();
    /** What each member's transport reports. */
    List<ClearText> clearText = List.of();
    List<Integer> unreachable = List.of();
    private final LoopbackTransportFactory loopback = new LoopbackTransportFactory();
    private final Map<Long, TrustedKey> clientKeys = new HashMap<>();
    private final List<QuorateClient> clients = new ArrayList<>();
    private final Path home;
    private long nowNs;

    /** Answers each command and query with its sender, and remembers those of the commands. */
    static final class SenderMachine implements StateMachine, SenderListener, OperatorCommands {
        final List<String> senders = new ArrayList<>();
        private String sender;

        @Override
        public String orderIn(final DirectBuffer command, final int offset, final int length) {
            return length == 1 && command.getByte(offset) == '!' ? "give an order" : null;
        }

        @Override
        public void onSender(final String name) {
            sender = name;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            senders.add(sender);
            return query(command, offset, length, reply);
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            return reply.putStringWithoutLengthAscii(0,
                    sender + ":" + query.getStringWithoutLengthAscii(offset, length));
        }
    }

    /** Starts the members, each with the keyring that is made of its usual one. */
    KeyedCluster(final BiFunction<Integer, Keyring, Keyring> change) {
        this(change, null);
    }

    /** The same with files under {@code home}; in memory if that is null. */
    KeyedCluster(final BiFunction<Integer, Keyring, Keyring> change, final Path home) {
        this.home = home;
        for (int id = 1; id <= 3; id++) {
            keyrings.put(id,
                    change.apply(id, Keyring.of(SecurityMode.REQUIRED, key("m" + id), LIST)));
        }
        launch();
        if (home != null) {
            runUntil(() -> nodes.values().stream().allMatch(KeyedCluster::hasRecordedAllDisks));
        }
    }

    /** Whether the identities of the cluster and of each member's disk are committed. */
    private static boolean hasRecordedAllDisks(final RaftNode node) {
        final MembershipView view = node.membership();
        return view.configuration().isClusterIdentityCommitted()
                && view.configuration().members().stream().allMatch(one -> one.identity() != 0)
                && node.counters().get(NodeCounter.COMMIT_INDEX) >= view.index();
    }

    /** Stops all members, accepts a loss on each, and starts them in a new history. */
    void recover() {
        nodes.values().forEach(RaftNode::close);
        nodes.keySet().forEach(id -> Recovery.acceptLoss(config(id).build()));
        launch();
    }

    private void launch() {
        for (int id = 1; id <= 3; id++) {
            launch(id);
        }
        runUntil(() -> nodes.values().stream().allMatch(node -> node.leaderId() == 1
                && node.counters().get(NodeCounter.UPGRADED) == 1));
    }

    /** Starts a member; in memory, with an empty disk. */
    void launch(final int id) {
        machines.put(id, new SenderMachine());
        nodes.put(id, RaftNode.launch(config(id).security(keyrings.get(id)).build(),
                machines.get(id), NodeParts.standard().transport(this)
                        .clocks(new Clocks(() -> nowNs, () -> nowNs / 1_000_000))));
    }

    /** Runs members and clients, in virtual time for the members. */
    void runUntil(final BooleanSupplier condition) {
        Await.until("the cluster", () -> {
            step();
            clients.forEach(QuorateClient::doWork);
            return condition.getAsBoolean();
        });
    }

    /** Runs the members for that long. */
    void run(final Duration time) {
        final long endNs = nowNs + time.toNanos();
        while (nowNs < endNs) {
            step();
        }
    }

    /** Files are synced in real time, so the members' timeouts must then run no faster. */
    private void step() {
        if (home != null) {
            LockSupport.parkNanos(STEP_NS);
        }
        nowNs += STEP_NS;
        nodes.values().forEach(RaftNode::doWork);
    }

    /** The result of a call. */
    <T> T join(final CompletableFuture<T> call) {
        runUntil(call::isDone);
        return call.join();
    }

    /** Only member 1 leads, so a test knows which way a request takes. */
    NodeConfigBuilder config(final int id) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(clusterId).self(id)
                .member(1, "").member(2, "").member(3, "").priority(2, 0).priority(3, 0)
                .transport("loopback").threading(Threading.INLINE).set("breaker.heap", "100");
        return home == null ? config.storage("memory")
                : config.storage("mapped", Durability.PAGE_CACHE).bootstrap(true)
                        .directory(home.resolve("member-" + id)).set("segment", "256KiB")
                        .set("max-command", "4KiB");
    }

    static OwnKey key(final String name) {
        return KEYS.computeIfAbsent(name, absent -> OwnKey.generate());
    }

    static TrustedKey member(final int id) {
        return TrustedKey.member(key("m" + id).publicKey(), "m" + id, id);
    }

    static TrustedKey client(final String name, final Right right) {
        return TrustedKey.client(key(name).publicKey(), name, right);
    }

    /** A client that asks only that member; without a key if the name is null. */
    QuorateClient connect(final String name, final int member) {
        return connect(name, member, request -> {});
    }

    /** The same for a client whose requests are changed just before they are sent. */
    QuorateClient connect(final String name, final int member,
            final Consumer<ClientRequest> change) {
        if (name != null) {                      // loopback numbers its clients from 1
            clientKeys.put(clients.size() + 1L, LIST.find(key(name).publicKey()));
        }
        clients.add(QuorateClient.builder(clusterId).member(member, "").onlyListedMembers().inline()
                .callTimeout(Await.TIMEOUT).responseTimeout(Await.TIMEOUT)
                .transport("loopback", new ChangedRequests(loopback, change)).connect());
        return clients.getLast();
    }

    long count(final int member, final NodeCounter counter) {
        return nodes.get(member).counters().get(counter);
    }

    @Override
    public List<String> names() {
        return loopback.names();
    }

    @Override
    public Transport open(final Settings settings) {
        return new ForwardingTransport(loopback.open(settings)) {
            @Override
            public boolean isSealing() {
                return true;
            }

            @Override
            public TrustedKey clientKey(final long client) {
                return settings.keyring().isOn() ? clientKeys.get(client) : null;
            }

            @Override
            public String clientAddress(final long client) {
                return "host:" + client;
            }

            @Override
            public TrustedKey memberKey(final int memberId) {
                return memberId == settings.self() ? null : LIST.ofMember(memberId).get(0);
            }

            @Override
            public boolean isReachable(final int memberId) {
                return !unreachable.contains(memberId);
            }

            @Override
            public List<ClearText> clearText() {
                return clearText;
            }
        };
    }

    @Override
    public void close() {
        clients.forEach(QuorateClient::close);
        nodes.values().forEach(RaftNode::close);
    }
}
