package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.deployed.DeployedCostMeter;
import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the system calls, datagrams, wake-ups and bytes written of a commit in a deployed
 * cluster with upper limits. A busy host only lowers these counts, as members find more to do at
 * each wake-up; so this needs no quiet host.
 */
final class SyscallAndDiskGate {
    private static final int REGRESSED = 1;
    private static final int TIMER_ALLOWANCE = 20;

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
                    isUpdate ? new TreeMap<>() : BaselineCountsFile.read(file);
            out.print(links.legend());
            out.println("three members start, and commit with 1 and 1,024 outstanding ...");
            out.flush();
            final SortedMap<String, Long> counts = DeployedCostMeter.systemCalls(links);
            out.println("three members with fsync start, and commit 48 MiB ...");
            out.flush();
            counts.putAll(DeployedCostMeter.writtenBytes(links));
            if (isUpdate) {
                counts.replaceAll(SyscallAndDiskGate::limit);
                BaselineCountsFile.write(file,
                        "At most so much may a thousand commits cost deployed"
                                + " members: quorate gate --deployed", counts);
                out.println(counts.size() + " limits kept in " + file);
                return ExitCode.OK;
            }
            return judge(limits, counts);
        } catch (final IOException e) {
            throw new BadInputException("cannot use the limits in " + file + ": " + e
                    + "; \"quorate gate --deployed --update\" makes them", e);
        } finally {
            out.flush();
        }
    }

    /**
     * Adds headroom to a count. With a large window the batches, and so the counts, vary most, and
     * some are so small that the datagrams of timers matter.
     */
    static long limit(final String name, final long count) {
        if (isWritten(name)) {
            return count + count / 5;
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
        out.println(isWithin ? passed : "more than " + file + " allows; if that is meant,"
                + " \"quorate gate --deployed --update\" raises the limits, and the commit says"
                + " why");
        return isWithin ? ExitCode.OK : REGRESSED;
    }

    private static String whyNotCounted(final String name) {
        if (name.endsWith("udp_sends") || name.endsWith("datagrams_received")) {
            return "not counted: only a test host has counters of its own";
        }
        return isWritten(name) ? "not counted: the kernel counts no writes here"
                : "not counted: strace is missing or may not trace";
    }

    private static boolean isWritten(final String name) {
        return name.endsWith("written_bytes");
    }
}
