package io.quorate.tools.gate;

import io.quorate.benchmarks.cli.IgnoredOptions;
import io.quorate.benchmarks.cli.TestHostLauncher;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate gate}: fails if a change made something slower. */
@Command(name = "gate",
        header = "Checks for regressions. Exits with code 1 if it finds one.",
        synopsisHeading = "%nUsage: ",
        description = """

        --exact counts messages, bytes on the wire, syncs and election rounds in virtual time, as
        well as allocations and copies of a command, and compares the counts with a baseline file.
        The counts have no noise, so any difference fails the gate.

        --deployed starts three members as processes on test hosts. For 1,000 commits of 32 bytes
        and of 1 KiB, with 1 and with 1,024 outstanding, it counts their system calls (with
        strace), UDP sends and received datagrams. It also counts how often their threads wait in
        the kernel, and the bytes that they write with fsync. Each count has a limit in a file.
        With 500 independent clients, the leader must get 16 entries into a message on average.

        """,
        footer = """

        Examples:
          quorate gate --exact
          quorate gate --exact --update
          quorate gate --deployed""")
public final class GateCommand extends Verb {
    private static final int REGRESSED = 1;

    private final Class<?> main;

    @Option(names = "--exact", description = "Compares exact counts.")
    private boolean isExact;

    @Option(names = "--deployed", description = "Counts system calls, datagrams and writes.")
    private boolean isDeployed;

    @Option(names = "--links", paramLabel = "LINKS", description = "The links for --deployed:"
            + " hosts, loopback or loopback-64k; default: hosts if test hosts can be created,"
            + " otherwise loopback. Datagrams are counted only with hosts.")
    private String links;

    @Option(names = "--update", description = "Updates the baseline file. With --exact, it saves"
            + " the current counts. With --deployed, it saves limits 50 %% above them (20 %% for"
            + " bytes written, and more for waits and for a window of 1,024).")
    private boolean isUpdate;

    @Option(names = "--baseline", paramLabel = "PATH",
            description = "Another file of counts to compare with.")
    private Path baseline;

    /** Takes the main class, which it runs again on a test host. */
    public GateCommand(final Class<?> main) {
        this.main = main;
    }

    @Override
    public Integer call() {
        if (links != null && !isDeployed) {
            throw new BadInputException("--links is only for --deployed; leave it out");
        }
        if (isExact) {
            IgnoredOptions.noteAllBut(spec, "with --exact", "--exact", "--baseline", "--update");
            return exact(baselineOr("exact.properties"));
        }
        if (isDeployed) {
            return deployed();
        }
        throw new BadInputException("gate needs --exact or --deployed; to judge two runs, use"
                + " \"quorate compare A B --within 5%\"");
    }

    private int deployed() {
        final Links chosen = links();
        if (chosen == Links.HOSTS && !TestHosts.isOnClient()) {
            return TestHostLauncher.run(DeployedCostMeter.MEMBERS, main, typed());
        }
        if (isUpdate && chosen != Links.HOSTS && baseline == null) {
            throw new BadInputException("the project's limits are for test hosts; update them with"
                    + " --links hosts on a machine that can create test hosts, or name a file of"
                    + " your own with --baseline");
        }
        return new SyscallAndDiskGate(out(), baselineOr("deployed.properties"), chosen)
                .run(isUpdate);
    }

    private Links links() {
        try {
            final Links wanted = links == null ? Links.HOSTS : Links.ofLabel(links);
            if (wanted != Links.HOSTS && wanted != Links.LOOPBACK && wanted != Links.LOOPBACK_64K) {
                throw new BadInputException("--links " + links + " is not supported, because"
                        + " retransmitted datagrams would distort the counts; choose hosts,"
                        + " loopback or loopback-64k");
            }
            return wanted == Links.HOSTS ? TestHosts.orLoopback(links != null, out()) : wanted;
        } catch (final IllegalArgumentException e) {
            throw new BadInputException("--" + e.getMessage(), e);
        }
    }

    private Path baselineOr(final String name) {
        return baseline != null ? baseline : Path.of(System.getProperty("quorate.home", ""),
                "results", "baselines", name);
    }

    private int exact(final Path file) {
        try {
            final Map<String, Long> before = isUpdate ? Map.of() : readBaseline(file);
            final SortedMap<String, Long> counts = CommitCostMeter.count();
            if (isUpdate) {
                writeBaseline(file,
                        "What the protocol costs, counted in virtual time: quorate"
                                + " gate --exact", counts);
                out().println(counts.size() + " counts saved in " + file);
                out().flush();
                return ExitCode.OK;
            }
            return judge(before, counts, file);
        } catch (final IOException e) {
            throw new BadInputException("cannot use the baseline file " + file + ": " + e
                    + "; to create it, run the same command with --update", e);
        }
    }

    private int judge(final Map<String, Long> before, final Map<String, Long> now,
            final Path file) {
        final TextTable table =
                new TextTable().left("count").right("baseline").right("now").left("");
        boolean isSame = true;
        for (final String name : new TreeSet<>(union(before, now))) {
            final boolean same = now.getOrDefault(name, -1L).equals(before.get(name));
            isSame &= same;
            table.row(name, before.getOrDefault(name, 0L), now.getOrDefault(name, 0L),
                    same ? "" : "CHANGED");
        }
        out().println(table);
        out().println(isSame ? "passed" : "the counts differ from " + file + "; if that is"
                + " intended, run the same command with --update, and explain the change in your"
                + " commit");
        out().flush();
        return isSame ? ExitCode.OK : REGRESSED;
    }

    private static List<String> union(final Map<String, Long> a, final Map<String, Long> b) {
        final List<String> names = new ArrayList<>(a.keySet());
        names.addAll(b.keySet());
        return names;
    }

    /**
     * Compares the system calls, datagrams, wake-ups and bytes written of a commit in a deployed
     * cluster with upper limits. A busy host lowers most of these counts, as members find more to
     * do at each wake-up. It raises the wake-ups, as members then sleep instead of polling.
     */
    static final class SyscallAndDiskGate {
        private static final int REGRESSED = 1;
        private static final int TIMER_ALLOWANCE = 20;
        private static final int ENTRIES_PER_MESSAGE_MIN = 16;
        /** The waits on a busy host. On a quiet one, members poll and hardly wait at all. */
        private static final int BUSY_LEADER_WAITS = 1_600;
        private static final int BUSY_FOLLOWER_WAITS = 900;

        private final PrintWriter out;
        private final Path file;
        private final Links links;

        /** Prints to {@code out}; the limits are in {@code file}. */
        SyscallAndDiskGate(final PrintWriter out, final Path file, final Links links) {
            this.out = out;
            this.file = file;
            this.links = links;
        }

        int run(final boolean isUpdate) {
            try {
                final SortedMap<String, Long> limits =
                        isUpdate ? new TreeMap<>() : readBaseline(file);
                out.print(links.legend());
                out.println("starting three members, and committing with 1 and 1,024"
                        + " outstanding ...");
                out.flush();
                final SortedMap<String, Long> counts =
                        DeployedCostMeter.systemCalls(links, this::showStep);
                out.println("starting three members with fsync, and committing 48 MiB ...");
                out.flush();
                counts.putAll(DeployedCostMeter.writtenBytes(links, this::showStep));
                if (isUpdate) {
                    counts.replaceAll(SyscallAndDiskGate::limit);
                    writeBaseline(file,
                            "Upper limits for the cost of 1,000 commits on deployed members:"
                                    + " quorate gate --deployed", counts);
                    out.println(counts.size() + " limits saved in " + file);
                    return ExitCode.OK;
                }
                return judge(limits, counts);
            } catch (final IOException e) {
                throw new BadInputException("cannot use the limits in " + file + ": " + e
                        + "; to create them, run the same command with --update", e);
            } finally {
                out.flush();
            }
        }

        private void showStep(final String step) {
            out.println("  " + step + " ...");
            out.flush();
        }

        /**
         * Adds headroom to a count. With a large window the batches, and so the counts, vary most,
         * and some are so small that the datagrams of timers matter.
         */
        static long limit(final String name, final long count) {
            if (name.startsWith(DeployedCostMeter.MANY_CLIENTS)) {
                return 1_000 * (DeployedCostMeter.MEMBERS - 1) / ENTRIES_PER_MESSAGE_MIN;
            }
            if (isWritten(name)) {
                return count + count / 5;
            }
            if (name.endsWith(".waits")) {
                final int busy = name.contains("leader") ? BUSY_LEADER_WAITS : BUSY_FOLLOWER_WAITS;
                return Math.max(count, busy) * 3 / 2;
            }
            return name.contains(".window_") ? 2 * count + TIMER_ALLOWANCE : count + count / 2;
        }

        int judge(final SortedMap<String, Long> limits, final SortedMap<String, Long> counts) {
            final TextTable table =
                    new TextTable().left("count").right("at most").right("now").left("");
            boolean isWithin = true;
            for (final var limit : limits.entrySet()) {
                final Long count = counts.get(limit.getKey());
                final boolean isMore = count != null && count > limit.getValue();
                isWithin &= !isMore;
                table.row(limit.getKey(), limit.getValue(), count == null ? "-" : count,
                        count == null ? whyNotCounted(limit.getKey()) : isMore ? "MORE" : "");
            }
            out.println(table);
            final long missing = limits.keySet().stream().filter(name -> !counts.containsKey(name))
                    .count();
            final String passed = missing == 0 ? "passed" : "passed in part: " + missing + " of "
                    + limits.size() + " limits were not checked";
            out.println(isWithin ? passed : "the counts exceed the limits in " + file + "; if that"
                    + " is intended, run the same command with --update, and explain the change in"
                    + " your commit");
            return isWithin ? ExitCode.OK : REGRESSED;
        }

        private static String whyNotCounted(final String name) {
            if (name.endsWith("udp_sends") || name.endsWith("datagrams_received")) {
                return "not counted: only a test host has counters of its own";
            }
            return isWritten(name) ? "not counted: the kernel does not count writes here"
                    : "not counted: strace is missing or not permitted";
        }

        private static boolean isWritten(final String name) {
            return name.endsWith("written_bytes");
        }
    }

    /** Writes the counts to compare with: a comment, then a name and a number on each line. */
    private static void writeBaseline(final Path file, final String comment,
            final SortedMap<String, Long> counts)
            throws IOException {
        final List<String> lines = new ArrayList<>();
        lines.add("# " + comment);
        counts.forEach((name, count) -> lines.add(name + " = " + count));
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, lines);
    }

    private static SortedMap<String, Long> readBaseline(final Path file) throws IOException {
        final SortedMap<String, Long> counts = new TreeMap<>();
        for (final String line : Files.readAllLines(file)) {
            final String[] words = line.split(" = ", -1);
            if (!line.startsWith("#") && words.length == 2 && words[1].matches("\\d{1,18}")) {
                counts.put(words[0], Long.parseLong(words[1]));
            } else if (!line.startsWith("#")) {
                throw new IOException("'" + line + "' is not of the form NAME = NUMBER");
            }
        }
        return counts;
    }
}
