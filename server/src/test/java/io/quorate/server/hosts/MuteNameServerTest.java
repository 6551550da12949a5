package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.liveness.TcpLiveness;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The C library's resolver waits 30 s for a name server that never answers. */
@Tag("long")
class MuteNameServerTest {
    @Test
    void theEndOfAnotherMemberIsNoticedMeanwhileAndClosingDoesNotWait(
            @TempDir final Path directory) {
        try (Sandbox host = new Sandbox(directory)) {
            host.write("resolv.conf", "nameserver 127.0.0.1\noptions timeout:30 attempts:1\n");
            host.write("nsswitch.conf", "hosts: dns\n");
            host.assume("mount --bind resolv.conf /etc/resolv.conf"
                    + " && mount --bind nsswitch.conf /etc/nsswitch.conf"
                    + " && { [ ! -d /run/nscd ] || mount -t tmpfs tmpfs /run/nscd; }");

            host.run("exec " + Sandbox.java(Watcher.class));
        }
    }

    /** Is the name server, the watcher and the watched member. */
    static final class Watcher {
        private Watcher() {
        }

        public static void main(final String[] args) throws IOException {
            try (DatagramSocket server =
                    new DatagramSocket(53, InetAddress.getLoopbackAddress())) {
                final TcpLiveness member = TcpLiveness.open(7, 1, 1, "127.0.0.1:9001");
                final TcpLiveness watcher =
                        TcpLiveness.watch(7, Keyring.OFF, AddressResolver::resolveAll);
                watcher.peers(List.of(new Peer(2, "two.test:9002"), new Peer(1, "127.0.0.1:9001")));
                server.setSoTimeout(60_000);
                server.receive(new DatagramPacket(new byte[512], 512));
                final long askedNs = System.nanoTime();

                Sandbox.await(() -> "a link", () -> watcher.isWatching(1));
                member.close();
                Sandbox.await(() -> "a loss",
                        () -> watcher.poll(peer -> assertEquals(1, peer)) > 0);
                watcher.close();

                assertTrue(System.nanoTime() - askedNs < TimeUnit.SECONDS.toNanos(25));
            }
        }
    }
}
