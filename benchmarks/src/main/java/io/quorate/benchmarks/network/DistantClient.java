package io.quorate.benchmarks.network;

import io.quorate.internal.node.config.Adapters;
import io.quorate.node.ClientConfig;
import io.quorate.node.NodeConfig;
import io.quorate.port.ClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import io.quorate.results.network.Network;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts a client of members in other processes at its site of a {@link Network}. A relay cannot do
 * that, because Aeron's replies go straight to an address that the client names.
 *
 * <p>It is a transport and a kind of liveness link, both found as services, because a client of
 * shards takes no factories. The real ones travel in its options.
 */
public final class DistantClient implements TransportFactory, LivenessFactory {
    private static final String NAME = "distant-client";
    private static final String SEED = "seed";
    private static final String TRANSPORT = "transport";
    private static final String LINK = "link";
    /** Hides the real options, as one that names a TCP port would select that transport. */
    private static final String BARE = "bare.";

    /** Returns a copy of a client's configuration that crosses that network. */
    public static ClientConfig over(final Network network, final long seed,
            final ClientConfig bare) {
        final String link = bare.ownLink();
        final Map<String, String> options = new HashMap<>(network.params());
        options.putAll(Map.of(SEED, Long.toString(seed), TRANSPORT, bare.transport(), LINK, link));
        bare.options().forEach((key, value) -> options.put(BARE + key, value));
        return new ClientConfig(bare.clusterId(), bare.members(), bare.roles(), NAME, options,
                link.equals(NodeConfig.Wire.NO_LINK) ? link : NAME, bare.shards(), bare.keyring());
    }

    @Override
    public List<String> names() {
        return List.of(NAME);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        final Arrivals arrivals = new Arrivals(NetworkFiles.of(settings.options()),
                Long.parseLong(settings.options().get(SEED)));
        return new DelayedClientTransport(Adapters.openClient(bare(settings)), arrivals);
    }

    @Override
    public Liveness watch(final Settings settings) {
        final Network network = NetworkFiles.of(settings.options());
        return new DelayedLiveness(
                Adapters.liveness(settings.options().get(LINK)).watch(bare(settings)), network);
    }

    private static Settings bare(final Settings settings) {
        final Map<String, String> options = new HashMap<>();
        settings.options().forEach((key, value) -> {
            if (key.startsWith(BARE)) {
                options.put(key.substring(BARE.length()), value);
            }
        });
        return new Settings(settings.options().get(TRANSPORT), settings.clusterId(),
                settings.self(), settings.members(), options, settings.longestBody(),
                settings.keyring());
    }

    @Override
    public Transport open(final Settings settings) {
        throw onlyForClients();
    }

    @Override
    public Liveness open(final Settings settings, final int incarnation, final boolean isUnshared) {
        throw onlyForClients();
    }

    private static TransportException onlyForClients() {
        return new TransportException(NAME + " is only for benchmark clients; choose another"
                + " transport or link for a member");
    }
}
