package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.peers.PeerClientsBenchmark.Load;
import io.quorate.port.Durability;
import io.quorate.results.TextTable;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate peers clients}: many independent clients, with one Redis server as the floor. */
@Command(name = "clients", synopsisHeading = "%nUsage: ",
        header = "Compares Quorate with one unreplicated Redis server, under many clients.",
        description = """
        Each client has a TCP connection, and one request at a time. Quorate runs as three
        processes with the settings of examples/. Redis neither replicates nor writes to disk, so
        it shows what the requests alone cost. A full run takes about 20 minutes.
        """,
        footer = """
        Systems: quorate, quorate-tcp (with TCP between the members too), redis
        Example:
          quorate peers clients --only quorate,redis --forks 3
        See docs/measure/other-systems-and-hosts.md for the method.""")
final class ClientsCommand extends DeployedComparison<ClientsCommand.Store> {
    private static final int SECONDS_MAX = 60;
    private static final double WARM_UP_SECONDS = 45;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "5",
            description = "How long a fork measures each load. The steady writes last six times as"
            + " long; with less than 3 they may include no snapshot. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    /** What the clients use. */
    enum Store implements Contender {
        QUORATE, QUORATE_TCP, REDIS;

        @Override
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        @Override
        public PeerKind kind() {
            return this == QUORATE ? PeerKind.QUORATE_DEPLOYED
                    : PeerKind.startedByBenchmark(label(),
                            durability -> this == REDIS ? RedisServer.hindrance() : "");
        }
    }

    @Override
    List<Store> possible() {
        return List.of(Store.values());
    }

    @Override
    void requireValid() {
        if (seconds < 1 || seconds > SECONDS_MAX) {
            throw new BadInputException("--seconds must be 1 to " + SECONDS_MAX + ", not "
                    + seconds);
        }
        if (!systems.contains(Store.QUORATE)) {
            throw new BadInputException("--only must name quorate, because each row of the table"
                    + " compares it with another system");
        }
    }

    @Override
    int compare() throws IOException {
        final List<BenchmarkCase> cases = systems.stream().map(store -> PeerRun.caseOf(
                new JmhStage(store.label(), PeerClientsBenchmark.class.getName(),
                        params(store, Map.of()), forks, 0, 1, seconds), secondsOf(store))).toList();
        return measure(cases, systems.contains(Store.REDIS)
                ? Map.of("redis", RedisServer.version()) : Map.of(), List.of(), this::table);
    }

    private double secondsOf(final Store store) {
        final int latencies =
                store == Store.QUORATE_TCP ? 0 : PeerClientsBenchmark.STEADY_FACTOR + 2;
        return (store == Store.REDIS ? 8 : WARM_UP_SECONDS)
                + (latencies + (store == Store.QUORATE ? 5 : 2)) * seconds;
    }

    @Override
    String describeProcesses() {
        return "Quorate as three processes";
    }

    @Override
    String describe(final Durability level) {
        return (level == Durability.FSYNC ? "Quorate answers a write once a majority has synced it."
                : "Quorate answers a write once a majority has it in the page cache.")
                + (systems.contains(Store.REDIS) ? "\nRedis " + RedisServer.version() + " is the"
                        + " floor without replication: one server, which writes nothing to disk."
                        : "");
    }

    private String table(final ComparedSystems run) {
        final Table table = new Table(run);
        table.rates("500 clients, writes of 32 B", Load.WRITES);
        table.rates("50 clients, 1 KB, half reads", Load.MIXED);
        final String steady = "5,000 writes/s of 1 KB, p99";
        table.row("20,000 requests/s, p50", Load.FAST.metric(false), "Redis", Store.REDIS);
        table.row(steady, PeerClientsBenchmark.P99, "Redis", Store.REDIS);
        table.row("  in the worst second", Load.STEADY.metric(false), "Redis", Store.REDIS);
        if (run.setting("durability").equals(Durability.FSYNC.label())) {
            final double[] ours = table.figures(PeerClientsBenchmark.P99, Store.QUORATE);
            table.row(steady, ours, "us", "the bare disk",
                    table.figures(PeerClientsBenchmark.DISK_P99, Store.QUORATE));
            table.row("", ours, "us", "one of its syncs",
                    table.figures(PeerClientsBenchmark.DISK_SYNC_P99, Store.QUORATE));
        }
        final String overloaded = systems.stream().flatMap(store -> Stream
                .of(Load.FAST, Load.STEADY)
                .filter(load -> Arrays.stream(table.figures(load.missed(), store)).sum() > 0)
                .map(load -> "WARNING: " + store.label() + " fell behind " + load.rate()
                        + " requests/s in a fork, so that latency measures a growing queue.\n"))
                .collect(Collectors.joining());
        return "\n" + table.text + overloaded
                + "\nRates are better if higher, times if lower. Brackets hold"
                + " 95 % intervals.\n";
    }

    /** Sets figures of Quorate against those that they are best compared with. */
    private record Table(ComparedSystems run, TextTable text) {
        Table(final ComparedSystems run) {
            this(run, new TextTable().left("load").right("Quorate").left("compared with").right("")
                    .right("Quorate / other"));
        }

        void rates(final String title, final Load load) {
            final double[] atLeader = figures(load.metric(false), Store.QUORATE);
            row(title, atLeader, "/s", "Redis", figures(load.metric(false), Store.REDIS));
            row("", atLeader, "/s", "members by TCP",
                    figures(load.metric(false), Store.QUORATE_TCP));
            row("  spread over the members", figures(load.metric(true), Store.QUORATE), "/s",
                    "all at the leader", atLeader);
        }

        void row(final String title, final String metric, final String name, final Store other) {
            row(title, figures(metric, Store.QUORATE), "us", name, figures(metric, other));
        }

        void row(final String title, final double[] ours, final String unit, final String name,
                final double[] others) {
            final boolean hasBoth = ours.length > 0 && others.length > 0;
            if (!title.isEmpty() || hasBoth) {
                text.row(title, cell(ours, unit), others.length == 0 ? "" : name,
                        cell(others, unit),
                        hasBoth ? FigureFormat.of(ForkEstimate.ofTurns(ours, others).interval())
                                : "-");
            }
        }

        private static String cell(final double[] forks, final String unit) {
            return forks.length == 0 ? "-" : String.format(Locale.ROOT, "%,.0f%s",
                    new BigDecimal(ForkEstimate.of(forks).interval().estimate())
                            .round(new MathContext(3)), unit.equals("/s") ? unit : " " + unit);
        }

        /** Returns the figure of each fork; none if one of the store's forks has failed. */
        double[] figures(final String metric, final Store store) {
            final Map<String, String> params = Map.of("peer", store.kind().label());
            if (run.hasFailed(params)) {
                return new double[0];
            }
            return !metric.equals(Load.WRITES.metric(false)) ? run.scores(metric, params).toArray()
                    : run.series(PeerClientsBenchmark.class.getName() + ".write", params)
                            .map(rates -> rates.byFork(0.5)).orElse(new double[0]);
        }
    }
}
