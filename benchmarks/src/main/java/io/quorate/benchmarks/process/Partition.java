package io.quorate.benchmarks.process;

import io.quorate.benchmarks.cluster.Fault;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Cuts the links between the member on one host and the others, by UDP and by TCP. Packets are
 * dropped where they arrive, so no sender gets an error. The client's links stay as they are, and
 * so does traffic at ports that no member uses, such as an ssh that jumps through a member's host.
 *
 * <p>Everything slow happens in the constructor, so {@link #begin} takes only a moment. The rules
 * go away with this JVM, and the kernel ends the partition by itself if nobody is left to do so.
 */
public final class Partition implements AutoCloseable {
    /** Installs an empty filter, lets {@code nft} wait for the next line, and cleans up. */
    private static final String SCRIPT = """
            trap '' INT TERM HUP PIPE
            command -v nft > /dev/null || { echo 'nft is missing; install nftables'; exit 1; }
            nft -f - << END || exit 1
            table ip $1 {
                set cut { type ipv4_addr; flags timeout; timeout $2s; }
                chain arriving {
                    type filter hook prerouting priority -300
                    ip saddr @cut udp dport 10000-65535 drop
                    ip saddr @cut tcp dport 10000-31999 drop
                    ip saddr @cut tcp sport 10000-31999 drop
                }
            }
            END
            echo ready
            head -n 1 | nft -f - && echo cut || echo failed
            cat > /dev/null
            nft delete table ip "$1"
            """;

    private final String table =
            "quorate_" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    private final List<Filter> filters = new ArrayList<>();
    private boolean hasBegun;

    /**
     * Prepares a partition, which does not begin yet.
     *
     * @param fault   {@code PARTITION}, {@code ONE_WAY} or {@code ONE_WAY_OUT}
     * @param longest after this time the hosts end the partition by themselves
     * @throws IllegalStateException if a host cannot filter its packets
     */
    public Partition(final Host victim, final List<Host> others, final Fault fault,
            final Duration longest) {
        try {
            if (fault != Fault.ONE_WAY) {
                filters.add(new Filter(victim, others, longest));
            }
            for (final Host other : fault == Fault.ONE_WAY_OUT ? List.<Host>of() : others) {
                filters.add(new Filter(other, List.of(victim), longest));
            }
            for (final Filter filter : filters) {
                filter.expect("ready");
            }
        } catch (final IOException e) {
            filters.forEach(Filter::end);
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Tells the hosts to drop packets, without waiting for them. */
    public void begin() {
        hasBegun = true;
        filters.forEach(Filter::begin);
    }

    /**
     * Ends the partition, and waits until the rules are gone.
     *
     * @throws IllegalStateException if it was begun and a host had not dropped packets
     */
    @Override
    public void close() {
        try {
            for (final Filter filter : hasBegun ? filters : List.<Filter>of()) {
                filter.expect("cut");
            }
        } catch (final IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        } finally {
            filters.forEach(Filter::end);
            filters.forEach(filter -> ChildProcess.awaitExit(filter.shell));
            filters.clear();
        }
    }

    /** The shell that makes one host drop what certain senders send. */
    private final class Filter {
        private final Host host;
        private final String senders;
        private final Process shell;

        Filter(final Host host, final List<Host> ignored, final Duration longest)
                throws IOException {
            this.host = host;
            senders = ignored.stream().map(Host::address).collect(Collectors.joining(", "));
            shell = host.startAsRoot(SCRIPT, table, Long.toString(longest.toSeconds()));
        }

        /** Skips what comes before the answer, such as a warning of {@code sudo}. */
        void expect(final String answer) throws IOException {
            final BufferedReader lines = shell.inputReader(StandardCharsets.UTF_8);
            final StringBuilder said = new StringBuilder();
            for (String line = lines.readLine(); !answer.equals(line); line = lines.readLine()) {
                if (line == null || line.equals("failed")) {
                    throw new IOException("the host " + host.address() + " cannot drop packets:"
                            + (said.isEmpty() ? " its shell has ended" : said));
                }
                said.append(' ').append(line.strip());
            }
        }

        void begin() {
            try {
                shell.outputWriter(StandardCharsets.UTF_8)
                        .append("add element ip " + table + " cut { " + senders + " }\n").flush();
            } catch (final IOException e) {
                throw new UncheckedIOException("the host " + host.address() + " is no longer"
                        + " reachable", e);
            }
        }

        void end() {
            try {
                shell.getOutputStream().close();
            } catch (final IOException hasEnded) {
                shell.destroy();
            }
        }
    }
}
