package io.quorate.benchmarks.network;

import io.quorate.internal.node.config.Adapters;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.results.network.Network;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Opens transports whose messages cross a {@link Network}. The delay is added above the real
 * transport, so Raft's windows and timeouts meet it, but the transport's own flow control does not.
 */
public final class DelayingTransportFactory implements TransportFactory {
    private final TransportFactory bare;
    private final Network network;
    private final SplittableRandom seeds;

    private DelayingTransportFactory(final TransportFactory bare, final Network network,
            final long seed) {
        this.bare = bare;
        this.network = network;
        seeds = new SplittableRandom(~seed);             // apart from the members' own draws
    }

    /** Returns a factory for that network; {@code bare} itself if there is none. */
    public static TransportFactory over(final Network network, final long seed,
            final TransportFactory bare) {
        return network.isNone() ? bare : new DelayingTransportFactory(bare, network, seed);
    }

    /**
     * Returns the settings that put a node or client with {@code aeron-udp} on that network. They
     * are for those that take no factory, such as a node with shards.
     */
    public static Map<String, String> settings(final Network network, final long seed) {
        if (network.isNone()) {
            return Map.of();
        }
        final Map<String, String> settings = new HashMap<>(
                Map.of("transport", ByName.NAME, "transport." + ByName.SEED, Long.toString(seed)));
        network.params().forEach((key, value) -> settings.put("transport." + key, value));
        return Collections.unmodifiableMap(settings);
    }

    @Override
    public List<String> names() {
        return bare.names();
    }

    @Override
    public Transport open(final Settings settings) {
        return new DelayedTransport(bare.open(settings), arrivals(), settings.self());
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        final ClientTransport opened = bare.openClient(settings);
        return network.client().isEmpty() ? opened : new DelayedClientTransport(opened, arrivals());
    }

    private synchronized Arrivals arrivals() {
        return new Arrivals(network, seeds.nextLong());
    }

    /** The transport that {@link #settings} names, which a node finds as a service. */
    public static final class ByName implements TransportFactory {
        private static final String BARE = "aeron-udp";
        private static final String NAME = "delayed-" + BARE;
        private static final String SEED = "seed";

        @Override
        public List<String> names() {
            return List.of(NAME);
        }

        @Override
        public Transport open(final Settings settings) {
            return factory(settings).open(bare(settings));
        }

        @Override
        public ClientTransport openClient(final Settings settings) {
            return factory(settings).openClient(bare(settings));
        }

        private static TransportFactory factory(final Settings settings) {
            return over(NetworkFiles.of(settings.options()),
                    Long.parseLong(settings.options().getOrDefault(SEED, "0")) + settings.self(),
                    Adapters.transport(BARE));
        }

        private static Settings bare(final Settings settings) {
            final Map<String, String> options = new HashMap<>(settings.options());
            List.of(Network.KEY, Network.ROUND_TRIP, SEED).forEach(options::remove);
            return new Settings(BARE, settings.clusterId(), settings.self(), settings.members(),
                    options, settings.longestBody(), settings.keyring());
        }
    }
}
