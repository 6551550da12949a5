package io.quorate.peers;

import io.quorate.benchmarks.load.StoreProtocol;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.Host;
import io.quorate.node.Reply;
import io.quorate.peers.adapter.ConditionWaiter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * One Redis server that does not replicate, and its protocol RESP. No replicated store with one
 * thread can answer a request for much less.
 */
final class RedisServer implements StoreProtocol, AutoCloseable {
    static final String PROGRAM = "redis-server";

    private final InetSocketAddress address;
    private final List<String> options;
    private final ChildProcess process;

    /**
     * Starts the server, and returns when it listens.
     *
     * @param isSynced whether it syncs each write before it answers; else it writes nothing to disk
     */
    RedisServer(final Host host, final Path localDirectory, final boolean isSynced) {
        address = new InetSocketAddress(host.address(), host.freePorts(1).get(0));
        final Path log = host.write(host.directory(localDirectory).resolve("redis.log"), "");
        options = List.of("--bind", host.address(), "--port", Integer.toString(address.getPort()),
                "--protected-mode", "no", "--dir", log.getParent().toString(), "--save", "",
                "--appendonly", isSynced ? "yes" : "no", "--appendfsync", "always",
                "--auto-aof-rewrite-percentage", "0");
        process = new ChildProcess("Redis", host, Stream.concat(
                Stream.of(host.find(PROGRAM).orElseThrow().toString()), options.stream()).toList(),
                log);
        process.start();
        ConditionWaiter.await("Redis to listen", this::listens);
    }

    private boolean listens() {
        process.checkFailure();
        try (SocketChannel channel = connect()) {
            return channel.isConnected();
        } catch (final IOException notYet) {
            return false;
        }
    }

    /** Says why it cannot run on the first member's machine; empty if it can. */
    static String hindrance() {
        final Host host = PeerHosts.machines().get(0);
        return host.find(PROGRAM).isPresent() ? "" : "there is no " + PROGRAM + " on the PATH"
                + (host.isThisMachine() ? "" : " of " + host.address())
                + "; install it (on Debian: apt-get install " + PROGRAM + ")";
    }

    /** Asks the program for its version, such as 7.0.15. */
    static String version() {
        final Host host = PeerHosts.machines().get(0);
        final String program = host.find(PROGRAM).orElseThrow().toString();
        return host.call(() -> new String(new ProcessBuilder(program, "--version").start()
                .getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .replaceFirst("(?s).*? v=(\\S+).*", "$1");
    }

    ChildProcess process() {
        return process;
    }

    InetSocketAddress address() {
        return address;
    }

    String describeSettings() {
        return String.join(" ", options).replace(" --", "\n--");
    }

    @Override
    public SocketChannel connect() throws IOException {
        return SocketChannel.open(address);
    }

    @Override
    public int put(final MutableDirectBuffer out, final DirectBuffer key,
            final DirectBuffer value) {
        final int afterVerb = out.putStringWithoutLengthAscii(0, "*3\r\n$3\r\nSET\r\n");
        return append(out, append(out, afterVerb, key), value);
    }

    @Override
    public int get(final MutableDirectBuffer out, final DirectBuffer key) {
        return append(out, out.putStringWithoutLengthAscii(0, "*2\r\n$3\r\nGET\r\n"), key);
    }

    private static int append(final MutableDirectBuffer out, final int start,
            final DirectBuffer bytes) {
        out.putByte(start, (byte) '$');
        int at = start + 1 + out.putNaturalIntAscii(start + 1, bytes.capacity());
        at += out.putStringWithoutLengthAscii(at, "\r\n");
        out.putBytes(at, bytes, 0, bytes.capacity());
        at += bytes.capacity();
        return at + out.putStringWithoutLengthAscii(at, "\r\n");
    }

    @Override
    public Reply reply(final DirectBuffer in, final int length, final DirectBuffer value) {
        int lineFeed = 0;
        while (lineFeed < length && in.getByte(lineFeed) != '\n') {
            lineFeed++;
        }
        if (lineFeed == length) {
            return Reply.INCOMPLETE;
        }
        if (in.getByte(0) == '-') {
            throw new IllegalStateException("Redis has refused a request: "
                    + in.getStringWithoutLengthAscii(1, lineFeed - 2));
        }
        final int bytes = in.getByte(0) == '$' ? in.parseIntAscii(1, lineFeed - 2) : -1;
        if (bytes >= 0 && length < lineFeed + bytes + 3) {
            return Reply.INCOMPLETE;
        }
        value.wrap(in, lineFeed + 1, Math.max(0, bytes));
        return Reply.DONE;
    }

    @Override
    public void close() {
        process.kill();
        process.awaitEnd();
    }
}
