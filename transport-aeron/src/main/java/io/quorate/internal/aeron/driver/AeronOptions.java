package io.quorate.internal.aeron.driver;

import io.quorate.Idle;
import io.quorate.internal.aeron.sockets.DatagramSize;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of the Aeron transports. The manual's table is generated from the keys' comments.
 *
 * @param directory   the directory of an external media driver; null for an embedded one
 * @param isInvoked   whether the threads that poll run the embedded driver, not its own thread
 * @param idle        what the driver's own thread does while there is no work
 * @param usesOffload whether the embedded driver asks for {@code UdpOffload}
 * @param mtu         bytes of a datagram
 */
public record AeronOptions(String directory, boolean isInvoked, Idle idle, boolean usesOffload,
        int mtu) {
    private static final String PREFIX = "transport.";
    /**
     * The directory of a media driver that runs as a separate process. If you leave it out, the
     * built-in driver is used.
     */
    private static final String DIRECTORY = "aeron.directory";
    /**
     * Which thread runs the built-in media driver. With {@code invoker}, the default, the thread of
     * the member or client runs it. With {@code shared}, the driver has its own thread, which frees
     * the member's thread from system calls but makes every message pass between threads.
     */
    private static final String THREADING = "aeron.threading";
    /**
     * What the driver's own thread does while it has no work: {@code backoff}, {@code yield} or
     * {@code spin}. With {@code backoff}, the default, it sleeps for up to 1 ms, and wakes when
     * there is something to receive or send. Setting this key makes {@code shared} the default of
     * {@code transport.aeron.threading}.
     */
    private static final String IDLE = "aeron.idle";
    /**
     * With {@code auto}, the default, one system call sends or receives many datagrams, if Linux
     * and the network device support that. With {@code off}, it never does. The datagrams on the
     * wire stay the same. Offload needs the JVM flag
     * {@code --add-opens=java.base/sun.nio.ch=ALL-UNNAMED}, and you get one warning if the flag is
     * missing.
     */
    private static final String OFFLOAD = "aeron.offload";
    /**
     * The largest size of a datagram, a multiple of 32B from 256B to 65504B. The default is
     * {@code 1408B}, which fits any Ethernet, or {@code 32KiB} with {@code aeron-ipc}. On a network
     * with jumbo frames, {@code 8KiB} saves processor time. This does not limit a batch of entries
     * or commands, which can have up to 64 KiB and is split into datagrams.
     */
    private static final String MTU = "aeron.mtu";
    private static final List<String> KEYS = List.of(DIRECTORY, THREADING, IDLE, OFFLOAD, MTU);

    private static final Pattern SIZE = Pattern.compile("(\\d{1,6})(B|KiB)");
    private static final int MTU_ALIGNMENT = 32;
    private static final int MTU_MIN = 256;
    private static final int MTU_MAX = 65_504;

    /** Reads a transport's options. No default depends on the host or the members' addresses. */
    public static AeronOptions of(final Settings settings) {
        return parse(settings.options(), settings.name().equals(MemberAddresses.UDP)
                ? DatagramSize.ETHERNET : DatagramSize.IPC);
    }

    /** Reads the options of {@code aeron-udp}; throws for the first wrong one. */
    public static AeronOptions parse(final Map<String, String> options) {
        return parse(options, DatagramSize.ETHERNET);
    }

    private static AeronOptions parse(final Map<String, String> options, final int defaultMtu) {
        for (final String key : options.keySet()) {
            if (!KEYS.contains(key) && !TcpSettings.isKey(key) && !key.equals(ListenAddress.KEY)) {
                throw new TransportException(PREFIX + key + " is not a setting of the Aeron"
                        + " transports; their settings are " + PREFIX
                        + String.join(", " + PREFIX, KEYS));
            }
        }
        final String directory = options.get(DIRECTORY);
        if (directory != null && (options.containsKey(THREADING) || options.containsKey(IDLE))) {
            throw new TransportException(PREFIX + DIRECTORY + " names an external media driver;"
                    + " remove " + PREFIX + THREADING + " and " + PREFIX + IDLE);
        }
        if (directory != null && options.containsKey(OFFLOAD)) {
            throw new TransportException(PREFIX + DIRECTORY + " names an external media driver,"
                    + " which never uses offload; remove " + PREFIX + OFFLOAD);
        }
        return new AeronOptions(directory, isInvoked(options),
                Idle.valueOf(choice(options, IDLE, "backoff", "yield", "spin")
                        .toUpperCase(Locale.ROOT)),
                choice(options, OFFLOAD, "auto", "off").equals("auto"),
                options.containsKey(MTU) ? mtu(options.get(MTU)) : defaultMtu);
    }

    /**
     * Whether the node's thread should run the media driver. That is the default, unless the
     * options say how the driver's own thread idles.
     */
    private static boolean isInvoked(final Map<String, String> options) {
        return options.containsKey(THREADING)
                ? choice(options, THREADING, "shared", "invoker").equals("invoker")
                : !options.containsKey(IDLE);
    }

    private static String choice(final Map<String, String> options, final String key,
            final String... choices) {
        final String chosen = options.getOrDefault(key, choices[0]);
        if (!List.of(choices).contains(chosen)) {
            throw new TransportException(PREFIX + key + " must be one of "
                    + String.join(", ", choices) + ", not '" + chosen + "'");
        }
        return chosen;
    }

    private static int mtu(final String text) {
        final Matcher size = SIZE.matcher(text);
        final int unit = text.endsWith("KiB") ? 1 << 10 : 1;
        final int mtu = size.matches() ? Integer.parseInt(size.group(1)) * unit : -1;
        if (mtu < MTU_MIN || mtu > MTU_MAX || mtu % MTU_ALIGNMENT != 0) {
            throw new TransportException(PREFIX + MTU + " must be a multiple of " + MTU_ALIGNMENT
                    + "B from " + MTU_MIN + "B to " + MTU_MAX + "B, such as 1408B or 8KiB, not '"
                    + text + "'");
        }
        return mtu;
    }
}
