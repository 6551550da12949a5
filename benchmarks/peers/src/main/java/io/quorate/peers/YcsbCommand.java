package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.WorkloadPlot;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.view.Plot;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate peers ycsb}: the sustained rate and latency against load, for YCSB-like mixes. */
@Command(name = WorkloadTables.RUN, synopsisHeading = "%nUsage: ",
        header = "Finds the rate that Quorate, etcd and ZooKeeper sustain with a p99 of 10 ms.",
        description = """

        Each system runs as three processes, and one Redis server is the floor. Independent clients
        read and update whole records of 1,000 random bytes, in the mixes of YCSB. A few keys are
        much hotter than the others (Zipfian).

        Each fork measures the throughput with 1,024 operations outstanding, and the latency at each
        offered rate. It then lowers the rate in steps of 15 %% from that throughput, until reads
        and updates both keep a p99 of at most 10 ms. Latency is measured from the moment an
        operation was due. Each workload takes about 40 minutes.
        """,
        footer = """

        Systems: quorate, etcd, zookeeper, redis

        Workloads:
          A   half reads, half updates
          B   95 %% reads
          C   only reads

        Example:
          quorate peers ycsb --only quorate,etcd --workloads A --rates 2000,8000

        See docs/measure/other-systems-and-hosts.md for the method.""")
final class YcsbCommand extends DeployedComparison<YcsbCommand.Store> {
    private static final int RATE_MIN = 100;
    private static final int RATE_MAX = 10_000_000;
    private static final int CLIENTS_MAX = 256;
    private static final int RECORDS_MAX = 100_000;
    private static final double WARM_UP_SECONDS = 35;
    private static final int PEAKS_IN_A_FORK = 6;        // in time, with the search for a rate

    @Option(names = "--workloads", paramLabel = "NAME", split = ",", defaultValue = "A,B,C",
            description = "The workloads, separated by commas. Default: ${DEFAULT-VALUE}.")
    private List<String> workloadNames;

    @Option(names = "--rates", paramLabel = "PER_SECOND", split = ",",
            defaultValue = "1000,2000,5000,10000,20000,50000",
            description = "The offered operations a second. Default: ${DEFAULT-VALUE}.")
    private List<Integer> rates;

    @Option(names = "--clients", paramLabel = "N", defaultValue = "16",
            description = "Clients, each with its own connection. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(names = "--records", paramLabel = "N", defaultValue = "10000",
            description = "Keys in the store. Default: ${DEFAULT-VALUE}.")
    private int records;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "2",
            description = "How long a fork measures each rate. The throughput and the sustained"
            + " rate are measured five times as long. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    private List<Workload> workloads;

    /** A key-value store, with what its reads promise. */
    record Store(String label, PeerKind kind, String reads) implements Contender {
    }

    @Override
    List<Store> possible() {
        return Stream.concat(Stream.of(DeployedSystem.values())
                .filter(each -> !each.reads().isEmpty())
                .map(each -> new Store(each.label(), each.kind(), each.reads())),
                Stream.of(new Store(RedisPeer.KIND.label(), RedisPeer.KIND,
                        "from a single server, which has a log only if it syncs"))).toList();
    }

    @Override
    String describeProcesses() {
        return "each cluster as three processes";
    }

    @Override
    int compare() throws IOException {
        final String rising = joined(rates.stream().distinct().sorted().toList(), String::valueOf);
        final Map<String, String> settings = new HashMap<>(Map.of(
                WorkloadTables.WORKLOADS, joined(workloads, Workload::name),
                WorkloadTables.RATES, rising,
                "clients", Integer.toString(clients), "records", Integer.toString(records)));
        systems.forEach(each -> settings.put(WorkloadTables.READS + each.kind(), each.reads()));
        final List<BenchmarkCase> cases = new ArrayList<>();
        final double peakSeconds = PeerWorkloadBenchmark.PEAK_FACTOR * seconds;
        for (final Workload workload : workloads) {
            systems.forEach(system -> cases.add(PeerRun.caseOf(new JmhStage(
                    system.label() + ", workload " + workload,
                    PeerWorkloadBenchmark.class.getName(),
                    params(system, Map.of("workload", workload, "clients", clients,
                            "records", records,
                            "rates", rising.replace(",", PeerWorkloadBenchmark.THEN))),
                    forks, 0, 1, peakSeconds),
                    WARM_UP_SECONDS + PEAKS_IN_A_FORK * peakSeconds
                            + (rates.size() + 1) * (seconds + 1))));
        }
        return measure(cases, settings, List.of(), YcsbCommand::tables);
    }

    @Override
    void requireValid() {
        workloads = workloadNames.stream().map(YcsbCommand::workload).distinct().sorted().toList();
        if (rates.stream().anyMatch(r -> r < RATE_MIN || r > RATE_MAX)) {
            throw new BadInputException("--rates must be " + RATE_MIN + " to " + RATE_MAX
                    + " operations a second, not " + rates);
        }
        if (clients < 1 || clients > CLIENTS_MAX || records < 1
                || records > RECORDS_MAX || !(seconds >= 1 && seconds <= 300)) {
            throw new BadInputException("--clients must be 1 to " + CLIENTS_MAX
                    + ", --records 1 to " + RECORDS_MAX + ", and --seconds 1 to 300");
        }
    }

    private static Workload workload(final String name) {
        return Stream.of(Workload.values()).filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst().orElseThrow(() -> new BadInputException("--workloads: there is no"
                        + " workload '" + name + "'; choose from A,B,C"));
    }

    private static String tables(final ComparedSystems systems) {
        final WorkloadTables tables = new WorkloadTables(systems);
        final StringBuilder text = new StringBuilder("\n" + WorkloadTables.SUSTAINED_CAPTION + "\n"
                + tables.sustained() + "\nOperations a second with " + WorkloadTables.OUTSTANDING
                + " outstanding, at any latency (higher is better):\n" + tables.peaks());
        for (final Workload workload : tables.workloads()) {
            text.append("\nWorkload " + workload.title() + ": latency in ms (lower is better):\n"
                    + tables.latencies(workload));
            final Plot plot = WorkloadPlot.of(tables, workload);
            if (!plot.panels().isEmpty()) {
                text.append("picture " + plot.writeSvg(systems.run().path()).getFileName()
                        + " in the run's folder\n");
            }
        }
        return text + "\nBrackets hold 95 % intervals. \"overloaded\" means that the system fell"
                + " behind the rate in at least one fork.\n" + tables.guarantees() + "\n"
                + tables.notes().stream().map(note -> note + "\n").collect(Collectors.joining());
    }
}
