package io.quorate.peers.locks;

import io.quorate.benchmarks.cli.IgnoredOptions;
import io.quorate.benchmarks.cli.MachineLock;
import io.quorate.benchmarks.deployed.RunningMembers;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.peers.locks.LockService.LockClient;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate peers locks}: Quorate's locks beside those of etcd and Curator, in one run. */
@Command(name = "locks", synopsisHeading = "%nUsage: ",
        header = "Compares Quorate's locks with those of etcd, and of Curator on ZooKeeper.",
        description = """

        Runs three members and two lock owners as processes on this machine, without fsync. This
        takes about six minutes. All times are medians. The session timeout is 4 s, except for the
        idle clients, which use 10 s and share one process.
        """,
        footer = """

        Columns:
          commit    latency of a small write, after a pause of 5 ms
          unlock    time from the call to unlock until the next owner has the lock
          kill -9   time from killing the owner until the next owner has the lock
          idle      CPU use of the busiest member, as a share of one core, while clients that each
                    have a session and a watch do nothing; measured after six times --seconds""")
public final class LocksCommand extends Verb {
    private static final int KILLS_BY_TIMEOUT = 3;       // each takes the session's timeout

    @Option(names = "--only", paramLabel = "NAME", split = ",",
            description = "Measures only these systems, separated by commas: quorate, etcd,"
            + " curator. Default: all.")
    private List<String> only = List.of("quorate", "etcd", "curator");

    @Option(names = "--seconds", paramLabel = "N",
            description = "How long to measure the handovers, and the idle CPU use. Default: 10.")
    private int seconds = 10;

    @Option(names = "--kills", paramLabel = "N",
            description = "How many lock owners to kill; at most 3 for systems other than Quorate."
            + " Default: 11.")
    private int kills = 11;

    @Option(names = "--clients", paramLabel = "N",
            description = "The number of idle clients. Default: 100.")
    private int clients = 100;

    @Option(names = "--owner-jdk", paramLabel = "HOME",
            description = "Also kills owners of Quorate's locks that run on this JDK.")
    private List<Path> ownerJdks = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (spec.parent() != null) {
            IgnoredOptions.noteAllBut(spec.parent(), "before \"locks\", because locks are measured"
                    + " once, on loopback and without fsync");
        }
        if (seconds < 1 || kills < 1 || clients < 0) {
            throw new BadInputException("--seconds and --kills must be 1 or more, and --clients 0"
                    + " or more");
        }
        for (final Path jdk : ownerJdks) {
            if (!Files.isExecutable(jdk.resolve("bin").resolve("java"))) {
                throw new BadInputException("--owner-jdk " + jdk + " has no bin/java");
            }
        }
        final Columns table = new Columns("system", "owner's JDK", "commit ms", "unlock ms",
                "in commits", "kill -9 ms", "idle, " + clients + " clients");
        final List<LockServiceKind> systems = only.stream().map(LocksCommand::systemOf).toList();
        if (!systems.contains(LockServiceKind.QUORATE)) {
            IgnoredOptions.note(spec, "unless --only includes quorate", "--owner-jdk");
        }
        final Closeable lock = MachineLock.ofRun();
        try (lock) {
            for (final LockServiceKind system : systems) {
                if (system == LockServiceKind.ETCD && !EtcdPeer.isInstalled(Host.LOOPBACK)) {
                    say("etcd is left out: it is not on the PATH");
                } else {
                    measure(system, table);
                }
            }
        }
        table.print(out());
        return ExitCode.OK;
    }

    private static LockServiceKind systemOf(final String name) {
        return Stream.of(LockServiceKind.values()).filter(system -> system.toString().equals(name))
                .findFirst().orElseThrow(() -> new BadInputException("--only " + name
                        + " is not a lock service; choose quorate, etcd or curator"));
    }

    private void measure(final LockServiceKind system, final Columns table) throws Exception {
        final Path ownJdk = Path.of(System.getProperty("java.home"));
        say(system + ": starting");
        try (TempDataDirectory directory = TempDataDirectory.in(TempDataDirectory.parent(""),
                "locks");
                LockService service = system.start(directory.path());
                LockClient client = system.connect(service.address())) {
            final LockMeasurementRun run = new LockMeasurementRun(system, service, client,
                    directory.path());
            say(system + ": handovers");
            final double unlockMs =
                    medianMs(whileAllRun(service, () -> run.handoversNs(seconds, ownJdk)));
            final double commitMs = medianMs(whileAllRun(service, run::commitsNs));
            say(system + ": idle clients, for " + 7 * seconds + " s");
            final double idle = whileAllRun(service, () -> run.idleShare(clients, seconds));
            table.row(system, ownJdk.getFileName(), figure(commitMs, 2), figure(unlockMs, 2),
                    figure(unlockMs / commitMs, 1), takeoverMs(system, service, run, ownJdk),
                    figure(100 * idle, 1) + " %");
            for (final Path jdk : system == LockServiceKind.QUORATE ? ownerJdks : List.<Path>of()) {
                table.row(system, jdk.getFileName(), "", "", "",
                        takeoverMs(system, service, run, jdk), "");
            }
        }
    }

    private static <T> T whileAllRun(final LockService service, final Callable<T> measurement)
            throws Exception {
        final RunningMembers members = new RunningMembers(service.members());
        final T result = measurement.call();
        members.requireAllRan();
        return result;
    }

    private String takeoverMs(final LockServiceKind system, final LockService service,
            final LockMeasurementRun run, final Path jdk) throws Exception {
        final int count = system == LockServiceKind.QUORATE ? kills
                : Math.min(kills, KILLS_BY_TIMEOUT);
        final List<Long> times = new ArrayList<>();
        while (times.size() < count) {
            times.add(whileAllRun(service, () -> run.takeoverNs(jdk)));
            say(system + ": kill " + times.size() + " of " + count + " on " + jdk.getFileName()
                    + ", " + figure(times.getLast() / 1e6, 1) + " ms");
        }
        return figure(medianMs(times), 1);
    }

    private static double medianMs(final List<Long> timesNs) {
        return timesNs.stream().sorted().skip(timesNs.size() / 2).findFirst().orElseThrow(
                () -> new IllegalStateException("the lock never changed owners; raise"
                        + " --seconds")) / 1e6;
    }

    private static String figure(final double value, final int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", value);
    }

    private void say(final String progress) {
        spec.commandLine().getErr().println(progress);
    }
}
