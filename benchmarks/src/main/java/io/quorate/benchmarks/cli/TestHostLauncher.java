package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.results.Links;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * Runs a command again on the client's test host, if its benchmarks need test hosts. The whole
 * command moves there and not just its forks, because JMH talks to a fork over loopback.
 */
final class TestHostLauncher {
    private static final int MEMBERS = 3;                // of a benchmark without "nodes"
    private static final int MEMBERS_MAX = 64;           // the benchmark itself refuses more

    private TestHostLauncher() {
    }

    /** Returns whether any of these benchmarks, given by their parameters, runs on test hosts. */
    static boolean needHosts(final List<? extends Map<String, List<String>>> benchmarks) {
        return benchmarks.stream().anyMatch(TestHostLauncher::needsHosts);
    }

    private static boolean needsHosts(final Map<String, List<String>> params) {
        return params.getOrDefault(Links.KEY, List.of()).contains(Links.HOSTS.label());
    }

    /**
     * Parses JMH's arguments. If they need test hosts by default and none can be made, it chooses
     * loopback and says why.
     */
    static CommandLineOptions parseWithFallback(final List<String> arguments,
            final PrintWriter out) {
        final CommandLineOptions typed = JmhLauncher.parse(arguments.toArray(String[]::new));
        final boolean isAsked = typed.getParameter(Links.KEY).hasValue();
        if (!needHosts(params(typed)) || TestHosts.orLoopback(isAsked, out) == Links.HOSTS) {
            return typed;
        }
        return JmhLauncher.parse(Stream.concat(arguments.stream(),
                Stream.of("-p", Links.KEY + "=" + Links.LOOPBACK.label())).toArray(String[]::new));
    }

    /** Returns the parameters of each benchmark that these options select. */
    static List<? extends Map<String, List<String>>> params(final CommandLineOptions typed) {
        return BenchmarkCatalogue.params(
                BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes()), typed);
    }

    /**
     * Runs {@code quorate ARGUMENTS} on the client's host and returns its exit code. Returns
     * nothing if the caller can run these benchmarks itself.
     */
    static OptionalInt runIfNeeded(final List<? extends Map<String, List<String>>> benchmarks,
            final List<String> arguments) {
        if (!SshHosts.isOnClient() && benchmarks.stream().anyMatch(
                params -> params.getOrDefault(Links.KEY, List.of()).contains(Links.SSH.label()))) {
            throw SshHosts.notGiven();
        }
        if (TestHosts.isOnClient() || !needHosts(benchmarks)) {
            return OptionalInt.empty();
        }
        final int members = benchmarks.stream().filter(TestHostLauncher::needsHosts)
                .flatMap(params -> params.getOrDefault("nodes", List.of()).stream())
                .filter(nodes -> nodes.matches("\\d{1,9}")).mapToInt(Integer::parseInt)
                .reduce(MEMBERS, Math::max);
        return OptionalInt.of(run(Math.min(members, MEMBERS_MAX), arguments));
    }

    /** Returns whether this JVM runs a command again, whose notes were printed the first time. */
    static boolean isSecondJvm() {
        return TestHosts.isOnClient() || SshHosts.isOnClient();
    }

    /** Returns the command line that runs {@code quorate ARGUMENTS} in a JVM like this one. */
    static List<String> again(final Class<?> main, final List<String> arguments) {
        final List<String> flags =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        flags.add("-Dquorate.home=" + System.getProperty("quorate.home", ""));
        return ChildProcess.java(flags, main, arguments);
    }

    /** Creates hosts for that many members, runs the command, and returns its exit code. */
    static int run(final int members, final List<String> arguments) {
        try (TestHosts hosts = new TestHosts(members)) {
            return OrphanGuard.run(hosts.onClient(again(Main.class, arguments)));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run on test hosts (" + e.getMessage()
                    + "); use -p links=loopback, or --links loopback for gate", e);
        }
    }
}
