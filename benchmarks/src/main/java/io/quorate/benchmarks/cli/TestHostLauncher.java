package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.results.Links;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Runs a command again on the client's test host, if its benchmarks need test hosts. The whole
 * command moves there and not just its forks, because JMH talks to a fork over loopback.
 */
public final class TestHostLauncher {
    private static final int MEMBERS = 3;                // of a benchmark without "nodes"
    private static final int MEMBERS_MAX = 64;           // the benchmark itself refuses more

    private TestHostLauncher() {
    }

    /** Returns whether any of these benchmarks, given by their parameters, runs on test hosts. */
    static boolean needHosts(final List<? extends Map<String, String>> benchmarks) {
        return benchmarks.stream().anyMatch(TestHostLauncher::needsHosts);
    }

    private static boolean needsHosts(final Map<String, String> params) {
        return Links.HOSTS.label().equals(params.get(Links.KEY));
    }

    /**
     * Runs {@code quorate ARGUMENTS} on the client's host and returns its exit code. Returns
     * nothing if the caller can run these benchmarks itself.
     */
    static OptionalInt runIfNeeded(final List<? extends Map<String, String>> benchmarks,
            final List<String> arguments) {
        if (!SshHosts.isOnClient() && benchmarks.stream().anyMatch(
                params -> Links.SSH.label().equals(params.get(Links.KEY)))) {
            throw SshHosts.notGiven();
        }
        if (TestHosts.isOnClient() || !needHosts(benchmarks)) {
            return OptionalInt.empty();
        }
        final int members = benchmarks.stream().filter(TestHostLauncher::needsHosts)
                .map(params -> params.getOrDefault("nodes", ""))
                .filter(nodes -> nodes.matches("\\d{1,9}")).mapToInt(Integer::parseInt)
                .reduce(MEMBERS, Math::max);
        return OptionalInt.of(run(Math.min(members, MEMBERS_MAX), Main.class, arguments));
    }

    /** Returns the command line that runs {@code quorate ARGUMENTS} in a JVM like this one. */
    static List<String> again(final Class<?> main, final List<String> arguments) {
        final List<String> flags =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        flags.add("-Dquorate.home=" + System.getProperty("quorate.home", ""));
        return ChildProcess.java(flags, main, arguments);
    }

    /** Creates hosts for that many members, runs the command, and returns its exit code. */
    public static int run(final int members, final Class<?> main, final List<String> arguments) {
        try (TestHosts hosts = new TestHosts(members)) {
            return OrphanGuard.run(hosts.onClient(again(main, arguments)));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run on test hosts (" + e.getMessage()
                    + "); use -p links=loopback, or --links loopback for gate", e);
        }
    }
}
