package io.quorate.internal.liveness;

import io.quorate.internal.os.LinuxCalls;
import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.agrona.BufferUtil;

/**
 * Makes the kernel probe a silent connection, so that it ends a minute after the other host has
 * vanished. The probes also keep the connection in the tables of firewalls and NAT devices.
 */
final class TcpKeepAlive {
    static final int IDLE_SECONDS = 30;
    private static final int INTERVAL_SECONDS = 10;
    private static final int PROBES = 3;
    /** By name, as a runtime need not have the module {@code jdk.net}, which defines them. */
    private static final Map<String, Integer> TIMES = Map.of("TCP_KEEPIDLE", IDLE_SECONDS,
            "TCP_KEEPINTERVAL", INTERVAL_SECONDS, "TCP_KEEPCOUNT", PROBES);
    private static final int SOL_SOCKET = 1;
    private static final int SO_KEEPALIVE = 9;
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_KEEPIDLE = 4;
    private static final int TCP_KEEPINTVL = 5;
    private static final int TCP_KEEPCNT = 6;

    private final LinuxCalls linux;
    private final ByteBuffer value =
            ByteBuffer.allocateDirect(Integer.BYTES).order(ByteOrder.nativeOrder());
    private final long valueAddress = BufferUtil.address(value);

    /** For sockets that have no channel. */
    TcpKeepAlive(final LinuxCalls linux) {
        this.linux = linux;
    }

    /** Turns the probes on for a channel. */
    static void enable(final SocketChannel channel) throws IOException {
        for (final SocketOption<?> option : channel.supportedOptions()) {
            if (TIMES.containsKey(option.name())) {
                set(channel, option, TIMES.get(option.name()));
            }
        }
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    }

    private static <T> void set(final SocketChannel channel, final SocketOption<T> option,
            final Integer value) throws IOException {
        channel.setOption(option, option.type().cast(value));
    }

    /** Turns the probes on for a descriptor. Allocates nothing, and loads no class. */
    void enable(final int socket) {
        set(socket, IPPROTO_TCP, TCP_KEEPIDLE, IDLE_SECONDS);
        set(socket, IPPROTO_TCP, TCP_KEEPINTVL, INTERVAL_SECONDS);
        set(socket, IPPROTO_TCP, TCP_KEEPCNT, PROBES);
        set(socket, SOL_SOCKET, SO_KEEPALIVE, 1);
    }

    private void set(final int socket, final int level, final int option, final int number) {
        value.putInt(0, number);
        linux.setSocketOption(socket, level, option, valueAddress, Integer.BYTES);
    }
}
