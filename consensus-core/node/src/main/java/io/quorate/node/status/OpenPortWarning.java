package io.quorate.node.status;

import io.quorate.node.NodeConfig;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.sockets.ListenAddress;
import io.quorate.sockets.TcpSettings;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of a member that anybody on the network can reach without a key. */
final class OpenPortWarning {
    private static final Pattern LOOPBACK = Pattern.compile(
            "(?i)(127(\\.\\d+){3}|\\[?(0*:)*:?0*1]?|(.*\\.)?localhost|ip6-lo\\w+)(:\\d+)?");
    private static final Set<String> ON_ONE_HOST = Set.of("loopback", "aeron-ipc");
    /** The shards of a member share its address, and warn once together. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private OpenPortWarning() {
    }

    /**
     * Warns if the member has no keys and listens at a non-loopback address. Does no DNS lookup.
     */
    static void warnIfOpen(final NodeConfig config, final BiConsumer<Level, String> log) {
        if (config.keyring().isOn() || ON_ONE_HOST.contains(config.wire().transport())) {
            return;
        }
        for (final Peer member : config.members()) {
            if (member.id() == config.memberId() && !member.address().isEmpty()) {
                openAddress(config.wire().options(), member.address())
                        .filter(open -> WARNED.add(member.address()))
                        .ifPresent(open -> log.accept(Level.WARNING, "listens at " + open + " with"
                                + " security = off: anyone who can reach that port can read, write"
                                + " and change the members; see docs/operate/security.md"));
            }
        }
    }

    private static Optional<String> openAddress(final Map<String, String> options,
            final String listed) {
        return Stream.of(ListenAddress.orListed(options, listed), options.get(TcpSettings.LISTEN))
                .filter(address -> address != null && !LOOPBACK.matcher(address).matches())
                .findFirst();
    }
}
