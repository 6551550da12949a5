package io.quorate.results.compare;

import io.quorate.results.Links;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the members of a measurement reached each other. Figures of different set-ups are not
 * comparable. Runs that do not state their links were made on loopback with datagrams of 64 KiB.
 *
 * @param links           what connected members and client
 * @param driverThreading {@code invoker} if a member's own thread ran Aeron's media driver, or
 *                        {@code shared} if the driver had a thread, or {@code none} over TCP
 */
public record NetworkSetup(Links links, String driverThreading, int datagramBytes) {
    /** The setting of a run that lists the lengths of its datagrams. */
    public static final String DATAGRAM_BYTES = "datagram_bytes";
    /** The setting of a run that lists how its media drivers were run. */
    public static final String DRIVER_THREADING = "driver_threading";

    private static final String INVOKER = "invoker";
    private static final String SHARED = "shared";
    private static final String NONE = "none";

    /** A set-up whose datagrams are as long as its links allow. */
    public NetworkSetup(final Links links, final String driverThreading) {
        this(links, driverThreading, links.datagramBytes());
    }

    private NetworkSetup withDatagramsOf(final Map<String, String> params) {
        return Quantity.of(params.getOrDefault("transport.aeron.mtu", "")).map(bytes ->
                new NetworkSetup(links, driverThreading, bytes.amount().intValue())).orElse(this);
    }

    /** Returns the set-up that a benchmark's parameters choose; empty if they have no links. */
    public static Optional<NetworkSetup> of(final Map<String, String> params) {
        return Optional.ofNullable(params.get(Links.KEY)).filter(links -> hasSockets(params))
                .map(links -> new NetworkSetup(Links.ofLabel(links), driverThreading(params))
                        .withDatagramsOf(params));
    }

    /** Returns the set-up of a recorded series that was measured over a network. */
    static NetworkSetup of(final RecordedRun run, final Series series) {
        final Map<String, String> params = series.params();
        final String stated = run.info().settings().get(Links.KEY);
        if (stated != null || params.containsKey(Links.KEY)) {
            return new NetworkSetup(of(params).map(NetworkSetup::links).orElse(Links.LOOPBACK),
                    ofPeer(run, params.get("peer")).orElse(driverThreading(params)));
        }
        // Before links were recorded, a node gave its driver a thread from four processors on.
        final boolean isNode = !params.containsKey("threading") && !params.containsKey("driver");
        final boolean hadMany =
                run.environment().fact("cpu", "available_to_jvm").matches("[4-9]|\\d{2,}");
        return new NetworkSetup(Links.LOOPBACK_64K,
                isNode && hadMany ? SHARED : driverThreading(params));
    }

    /** A comparison of systems states the threading of each, as in {@code etcd=none}. */
    private static Optional<String> ofPeer(final RecordedRun run, final String peer) {
        return Stream.of(run.info().settings().getOrDefault(DRIVER_THREADING, "").split(","))
                .filter(stated -> stated.startsWith(peer + "="))
                .map(stated -> stated.substring(stated.indexOf('=') + 1)).findAny();
    }

    private static boolean hasSockets(final Map<String, String> params) {
        return params.getOrDefault("transport", "aeron-udp").matches("aeron-udp|tcp");
    }

    private static String driverThreading(final Map<String, String> params) {
        if ("tcp".equals(params.get("transport"))) {
            return NONE;
        }
        if (params.containsKey("transport.aeron.threading")) {
            return params.get("transport.aeron.threading");
        }
        return !params.containsKey("transport.aeron.idle")
                && params.getOrDefault("driver", "auto").equals("auto")
                && params.getOrDefault("threading", "inline").equals("inline") ? INVOKER : SHARED;
    }

    /** Returns the settings that record these set-ups in a run; several values get commas. */
    public static Map<String, String> settings(final Collection<NetworkSetup> all) {
        return all.isEmpty() ? Map.of() : Map.of(
                Links.KEY, joined(all, setup -> setup.links.label()),
                DATAGRAM_BYTES, joined(all, setup -> setup.driverThreading.equals(NONE) ? NONE
                        : Integer.toString(setup.datagramBytes)),
                DRIVER_THREADING, joined(all, NetworkSetup::driverThreading));
    }

    private static String joined(final Collection<NetworkSetup> all,
            final Function<NetworkSetup, String> value) {
        return all.stream().map(value).distinct().sorted().collect(Collectors.joining(","));
    }

    /** Returns the links that a run states; none if it is older or has used no network. */
    public static List<Links> statedLinks(final RecordedRun run) {
        final List<String> labels =
                List.of(run.info().settings().getOrDefault(Links.KEY, "").split(",", -1));
        return Stream.of(Links.values()).filter(links -> labels.contains(links.label())).toList();
    }
}
