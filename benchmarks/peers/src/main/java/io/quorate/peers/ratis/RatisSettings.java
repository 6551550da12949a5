package io.quorate.peers.ratis;

import io.quorate.peers.adapter.LibraryNodeProcess;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.adapter.Timeouts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Write;
import org.apache.ratis.util.TimeDuration;

/**
 * The configuration of a Ratis group and of its client. The package's comment gives the reasons.
 *
 * @param endpoints one for each server, as {@code HOST:PORT}
 * @param layout    one of {@link #LAYOUTS}
 */
public record RatisSettings(PeerSetup config, List<String> endpoints, String layout) {
    /** The timeouts that a user can replace. */
    public static final Timeouts TIMEOUTS =
            new Timeouts("ratis", (_, timeoutMs) -> advisedTimeouts(timeoutMs));

    /** The first is best for one command at a time, and the second for many. */
    public static final List<String> LAYOUTS = List.of("1-client", RatisSettings.BATCHING);

    static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

    /** The silence after which a {@link RatisClient} starts again. Ratis ignores this key. */
    private static final String SILENCE = "client.replace-after";
    private static final int SILENCE_MIN_MS = 250;           // a new client has to connect
    private static final String BATCHING = "64-clients";
    private static final int CLIENTS = 64;
    private static final int STEP_DOWN_WAIT_MS = 10_000;     // the default

    /** Ratis has no setting for the heartbeat, which is always half of its shortest timeout. */
    private static Map<String, String> advisedTimeouts(final int timeoutMs) {
        final Map<String, String> timeouts = new LinkedHashMap<>();
        timeouts.put(Rpc.TIMEOUT_MIN_KEY, timeoutMs + "ms");
        timeouts.put(Rpc.TIMEOUT_MAX_KEY, 2 * timeoutMs + "ms");
        timeouts.put(LeaderElection.LEADER_STEP_DOWN_WAIT_TIME_KEY,
                Math.min(4 * timeoutMs, STEP_DOWN_WAIT_MS) + "ms");
        timeouts.put(SILENCE, Math.max(timeoutMs, SILENCE_MIN_MS) + "ms");
        return timeouts;
    }

    /** Leaves out the layout that has no chance, because each of its forks takes minutes. */
    public static List<String> layouts(final int window) {
        return window == 1 ? LAYOUTS.subList(0, 1) : window > CLIENTS ? List.of(BATCHING) : LAYOUTS;
    }

    /** Returns how many clients share the commands. */
    int clients() {
        return layout.equals(BATCHING) ? CLIENTS : 1;
    }

    /** Returns how many commands may be unanswered; for failovers that is Ratis's default. */
    int outstanding() {
        return config.keepsLog() ? RaftClientConfigKeys.Async.OUTSTANDING_REQUESTS_MAX_DEFAULT
                : config.window();
    }

    /** Returns how long the clients may be silent. Under load no command may be given up. */
    long silenceNs() {
        return !config.keepsLog() ? Long.MAX_VALUE : TimeDuration
                .valueOf(TIMEOUTS.of(config).get(SILENCE), TimeUnit.MILLISECONDS)
                .toLong(TimeUnit.NANOSECONDS);
    }

    RaftPeer peer(final int node) {
        return RaftPeer.newBuilder().setId("n" + node).setAddress(endpoints.get(node)).build();
    }

    RaftGroup group() {
        return RaftGroup.valueOf(GROUP,
                IntStream.range(0, endpoints.size()).mapToObj(this::peer).toList());
    }

    /** Returns the properties of a server. The client reads its own from those of any server. */
    RaftProperties properties(final int node) {
        final RaftProperties properties = new RaftProperties();
        values(node).forEach(properties::set);
        return properties;
    }

    private Map<String, String> values(final int node) {
        final Map<String, String> all = new TreeMap<>(TIMEOUTS.of(config));
        final String endpoint = endpoints.get(node);
        final int colon = endpoint.lastIndexOf(':');
        all.put(GrpcConfigKeys.Server.HOST_KEY, endpoint.substring(0, colon));
        all.put(GrpcConfigKeys.Server.PORT_KEY, endpoint.substring(colon + 1));
        all.put(RaftServerConfigKeys.STORAGE_DIR_KEY, config.directory(node).toString());
        all.put(Rpc.FIRST_ELECTION_TIMEOUT_MIN_KEY, "500ms");
        all.put(Rpc.FIRST_ELECTION_TIMEOUT_MAX_KEY, "1000ms");
        switch (config.durability()) {
            case MEMORY -> all.put(Log.USE_MEMORY_KEY, "true");
            case PAGE_CACHE -> all.put(Log.UNSAFE_FLUSH_ENABLED_KEY, "true");
            case FSYNC -> all.put(Log.UNSAFE_FLUSH_ENABLED_KEY, "false");
        }
        all.put(Log.FORCE_SYNC_NUM_KEY, "4096");
        all.put(Log.LOG_METADATA_ENABLED_KEY, "false");
        all.put(Log.SEGMENT_SIZE_MAX_KEY, "64MB");
        all.put(Log.PREALLOCATED_SIZE_KEY, "64MB");
        all.put(Log.QUEUE_ELEMENT_LIMIT_KEY, "40960");
        all.put(Write.ELEMENT_LIMIT_KEY, "40960");
        all.put(Write.BYTE_LIMIT_KEY, "1000MB");
        all.put(Log.Appender.WAIT_TIME_MIN_KEY, layout.equals(BATCHING) ? "4ms" : "0ms");
        all.put(GrpcConfigKeys.FLOW_CONTROL_WINDOW_KEY, "16MB");
        all.put(RaftClientConfigKeys.Async.OUTSTANDING_REQUESTS_MAX_KEY,
                Integer.toString(outstanding()));
        all.put(RaftClientConfigKeys.Rpc.REQUEST_TIMEOUT_KEY, "50s");
        all.put(RaftClientConfigKeys.Async.Experimental.SEND_DUMMY_REQUEST_KEY, "false");
        return all;
    }

    String describe() {
        return LibraryNodeProcess.describeVersion("ratis") + "clients = " + clients()
                + "\n\n# other keys have their defaults\n"
                + values(0).entrySet().stream().map(Object::toString)
                        .collect(Collectors.joining("\n"));
    }
}
