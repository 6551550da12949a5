package io.quorate.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessContract;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TcpLivenessTest extends LivenessContract {
    private final List<Peer> members = FreePorts.members(3);
    private final List<TcpLiveness> opened = new ArrayList<>();

    @Override
    protected List<Peer> members() {
        return members;
    }

    /** Whether the server has a thread with a file descriptor table of its own. */
    boolean isUnshared() {
        return true;
    }

    @Override
    protected Liveness open(final long clusterId, final int member, final int incarnation) {
        final TcpLiveness liveness = TcpLiveness.open(clusterId, member, incarnation,
                members.get(member - 1).address(), isUnshared());
        opened.add(liveness);
        return liveness;
    }

    @Override
    protected Liveness watch(final long clusterId) {
        return TcpLiveness.watch(clusterId, Keyring.OFF, AddressResolver::resolveAll);
    }

    @Override
    protected void breakConnections() {
        opened.forEach(TcpLiveness::breakConnections);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void bothEndsOfALinkProbeItWithinHalfAMinute() {
        final Liveness first = open(7, 1, 1);
        first.peers(List.of(members.get(1)));
        open(7, 2, 1);
        Await.until("a link", () -> first.isWatching(2));
        final String port = String.format(Locale.ROOT, ":%04X",
                Address.parse(members.get(1).address()).resolve().getPort());

        Await.until("two keepalive timers", () -> keepAliveSeconds(port).size() == 2);

        assertTrue(Collections.max(keepAliveSeconds(port)) <= TcpKeepAlive.IDLE_SECONDS);
        opened.forEach(TcpLiveness::close);
    }

    /** The time left on the keepalive timer of each socket with that port at either end. */
    private static List<Long> keepAliveSeconds(final String port) {
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6").flatMap(TcpLivenessTest::lines)
                .map(line -> line.strip().split(" +", -1))
                .filter(row -> (row[1].endsWith(port) || row[2].endsWith(port))
                        && row[5].startsWith("02:"))
                .map(row -> Long.parseLong(row[5].substring(3), 16) / 100).toList();
    }

    private static Stream<String> lines(final String file) {
        try {
            return Files.readAllLines(Path.of(file)).stream();
        } catch (final IOException withoutIpv6) {
            return Stream.empty();
        }
    }

    @Test
    void theErrorNamesThePortThatIsInUse() {
        open(7, 1, 1);
        final TransportException thrown =
                assertThrows(TransportException.class, () -> open(7, 1, 2));
        assertTrue(thrown.getMessage().contains(members.get(0).address())
                && thrown.getMessage().contains("detector.link = none"), thrown.getMessage());
        opened.forEach(TcpLiveness::close);
    }
}
