package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.results.run.Series;
import java.util.List;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Replaces the name of a network in a plan by its content. The content then is in every record of
 * the run, a resumed run notices a change, and no fork reads a file that may be edited meanwhile.
 * It also selects the default links of a network between processes.
 */
final class PlannedNetwork {
    static final String SELECTS_LOOPBACK =
            "running with links=loopback, because that is the default with a network";
    static final String LABORATORY = "the network between the processes is a laboratory set-up: a"
            + " relay delays their traffic, and shares this machine's processors";

    private static final int PER_CALL_MAX = 1024;

    private PlannedNetwork() {
    }

    /** Returns whether a relay gives this case its network. */
    static boolean isRelayed(final BenchmarkCase each) {
        return Network.isAskedFor(each.params()) && each.declaration().members().areProcesses();
    }

    /** Returns whether these cases default to loopback, the only links of an older relay. */
    static boolean needsLoopback(final List<BenchmarkCase> cases) {
        return cases.stream().anyMatch(each -> isRelayed(each)
                && Links.HOSTS.label().equals(each.params().get(Links.KEY)));
    }

    /** Returns the cases with their networks in full. */
    static List<BenchmarkCase> resolve(final List<BenchmarkCase> cases) {
        return cases.stream().map(each -> Series.isOurs(each.benchmark().getUsername())
                && Network.isAskedFor(each.params()) ? resolve(each) : each).toList();
    }

    /**
     * Also lets a call complete one window, or an iteration of window 1 takes 1,024 round trips.
     */
    private static BenchmarkCase resolve(final BenchmarkCase named) {
        final BenchmarkCase whole = named.with(Network.KEY, NetworkFiles
                .find(named.params().getOrDefault(Network.KEY, Network.NONE.name())).toString());
        final String window = named.params().getOrDefault("window", "");
        return !named.declaration().has(Trait.COUNTS_PER_CALL) || !window.matches("[1-9]\\d{0,8}")
                || named.options().getOperationsPerInvocation().hasValue() ? whole
                        : whole.with(new OptionsBuilder().operationsPerInvocation(
                                Math.min(PER_CALL_MAX, Integer.parseInt(window))));
    }
}
