package io.quorate.benchmarks;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.network.DelayingTransportFactory;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.Link;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.RaftNode;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.results.Links;
import io.quorate.shard.ShardedClient;
import io.quorate.shard.ShardedNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How many writes a second does a cluster commit whose keys are spread over several groups? Three
 * members and a client in one JVM, over UDP, with logs in mapped files. One shard is the baseline.
 * On few cores more shards mean more work for the same threads, and less throughput.
 */
@BenchmarkQuestion("How many writes a second does a cluster with several shards commit?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(members = Members.NODES, traits = Trait.COUNTS_PER_CALL, ranges = "window=1..65536",
        settings = {"storage=mapped", "durability=page-cache", "max-command=64KiB",
    "election-timeout=2s..4s"})
public class ShardsBenchmark {
    private static final int WRITES = 1024;
    private static final int MEMBERS = 3;

    @Param({"1", "3", "12", "48"})
    public int shards;

    /** The length of datagrams: 1,408 bytes, or 64 KiB with {@code loopback-64k}. */
    @Param({"loopback"})
    public String links;

    /** {@code none}, a preset or a TOML file; see docs/measure/tune.md. */
    @Param({"none"})
    public String network;

    /** The round trip between all sites; without a network, between all members. */
    @Param({"0"})
    public String roundTrip;

    @Param({"1024"})
    public int window;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> commands = new ArrayList<>();
    private final List<AutoCloseable> members = new ArrayList<>();
    private final Consumer<Reply> onReply = this::onReply;
    private Map<String, String> ofMembers;               // and of the client
    private TempDataDirectory directory;
    private ShardedClient client;
    private Semaphore room;
    private int writes;                                  // in a call
    private int next;                                    // the index of the next key
    private volatile Reply failure;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        ParameterRanges.check(params);
        for (int i = 0; i < WRITES; i++) {
            final String key = "key-" + i;
            keys.add(key.getBytes(StandardCharsets.UTF_8));
            commands.add(KeyValue.put(key, "12345678"));
        }
        directory = TempDataDirectory.in(TempDataDirectory.parent(""), "shards");
        room = new Semaphore(window);
        writes = ClusterParams.perCall(params, WRITES);
        ofMembers = MemberSettings.of(JmhParamsConverter.of(params));
        ofMembers.putAll(DelayingTransportFactory.settings(
                NetworkFiles.of(JmhParamsConverter.of(params)),
                ForkSeed.ofThisFork(ForkSeed.DEFAULT_RUN_SEED)));
        final List<Peer> peers = FreePorts.members(MEMBERS);
        for (int member = 1; member <= MEMBERS; member++) {
            final NodeConfig config = config(peers, member);
            members.add(shards == 1 ? RaftNode.launch(config, new KeyValueMachine())
                    : ShardedNode.launch(config, shard -> new KeyValueMachine()));
        }
        client = ShardedClient.connect(config(peers, 1), settings -> settings.window(window));
        awaitLeaders();
    }

    /** Writes once to each shard. The writes stay within the window, or they could time out. */
    private void awaitLeaders() {
        final Set<Integer> written = new HashSet<>();
        for (int i = 0; i < WRITES; i++) {
            if (written.add(client.shardOf(keys.get(i)))) {
                submit(i);
            }
        }
        room.acquireUninterruptibly(window);             // until everything is answered
        room.release(window);
        requireNoFailure();
    }

    private NodeConfig config(final List<Peer> peers, final int member) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(1).self(member)
                .set("directory", directory.path().resolve("member-" + member).toString())
                .bootstrap(true).link(Link.NONE)
                .set("transport.aeron.mtu", Links.ofOneJvm(links).datagramBytes() + "B");
        ofMembers.forEach(config::set);
        peers.forEach(peer -> config.member(peer.id(), peer.address()));
        return config.build();
    }

    private void onReply(final Reply reply) {
        if (!reply.outcome().isDone()) {
            failure = reply;
        }
        room.release();
    }

    @Benchmark
    @OperationsPerInvocation(WRITES)
    public void write() {
        for (int i = 0; i < writes; i++) {
            submit(next);
            next = (next + 1) % WRITES;
        }
        requireNoFailure();
    }

    private void submit(final int index) {
        room.acquireUninterruptibly();
        client.submit(keys.get(index), commands.get(index), onReply);
    }

    private void requireNoFailure() {
        if (failure != null) {
            throw new IllegalStateException("a write was not committed: " + failure.outcome());
        }
    }

    @TearDown(Level.Trial)
    public void stop() {
        room.acquireUninterruptibly(window);             // until everything is answered
        client.close();
        CloseHelper.closeAll(members);
        directory.close();
        requireNoFailure();
    }
}
