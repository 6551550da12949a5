package io.quorate.results.compare;

import io.quorate.results.host.Environment;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds what makes two runs incomparable: another machine, other hosts of the members, another
 * durability, another class of storage, another {@link NetworkSetup}. A log in memory is not a
 * faster log on disk.
 */
final class ComparabilityCheck {
    private static final String NOT_STATED = "not stated";

    private final RecordedRun a;
    private final RecordedRun b;

    ComparabilityCheck(final RecordedRun a, final RecordedRun b) {
        this.a = a;
        this.b = b;
    }

    /**
     * Returns the reasons why the runs cannot be compared, each the beginning of a sentence; empty
     * if they can.
     */
    List<String> obstacles(final List<SeriesMatcher.Pair> pairs) {
        final boolean areRecorded = !a.isOfPlainJmh() && !b.isOfPlainJmh();
        final Set<String> obstacles = new LinkedHashSet<>(areRecorded ? host() : List.of());
        for (final SeriesMatcher.Pair pair : pairs) {
            if (!Series.isOurs(pair.a().benchmark()) && !areRecorded) {
                continue;                    // its parameters may mean anything
            }
            final String title = pair.a().title();
            unequal(title + " has durability",
                    durability(a, pair.a()), durability(b, pair.b()), obstacles);
            if (areRecorded) {
                unequal(title + " has storage class",
                        storage(a, pair.a()), storage(b, pair.b()), obstacles);
            }
            if (!wereConfiguredTogether()) {
                network(pair, obstacles);
            }
        }
        return List.copyOf(obstacles);
    }

    /**
     * Returns whether the runs are two configurations of one {@code compare} command. The user has
     * then asked for every difference between them.
     */
    private boolean wereConfiguredTogether() {
        return areSidesOfOneComparison() && a.info().git().equals(b.info().git());
    }

    private boolean areSidesOfOneComparison() {
        final List<String> command = a.info().commandLine();
        return command != null && command.indexOf("compare") == 0
                && command.equals(b.info().commandLine())
                && !a.info().name().equals(b.info().name());
    }

    private void network(final SeriesMatcher.Pair pair, final Set<String> obstacles) {
        if (NetworkSetup.of(pair.a().params()).or(() -> NetworkSetup.of(pair.b().params()))
                .isPresent()) {
            final NetworkSetup ofA = NetworkSetup.of(a, pair.a());
            final NetworkSetup ofB = NetworkSetup.of(b, pair.b());
            unequal("the links are", ofA.links().label(), ofB.links().label(), obstacles);
            if (!areSidesOfOneComparison()) {    // a build's default is part of what is compared
                unequal("the media driver's threading is", ofA.driverThreading(),
                        ofB.driverThreading(), obstacles);
            }
        }
    }

    /**
     * Returns the reasons why the runs' hosts are not comparable. Hosts are compared by boot id, as
     * a container's name may change with every start.
     */
    private List<String> host() {
        final List<String> obstacles = new ArrayList<>();
        final boolean sameName = a.info().host().equals(b.info().host());
        if (!sameName && !a.environment().hasKernelOf(b.environment())) {
            obstacles.add("A ran on host " + a.info().host() + " and B on host " + b.info().host());
        }
        obstacles.addAll(a.environment().processorDifferences(b.environment()));
        obstacles.addAll(
                Environment.hostDifferences(a.environment().hosts(), b.environment().hosts()));
        return obstacles;
    }

    private static void unequal(
            final String what,
            final String ofA,
            final String ofB,
            final Set<String> obstacles) {
        if (!ofA.equals(ofB)) {
            obstacles.add(what + " '" + ofA + "' in A and '" + ofB + "' in B");
        }
    }

    /**
     * The members that our own benchmarks start use the page cache, unless a run says otherwise.
     */
    private static String durability(final RecordedRun run, final Series series) {
        final String stated = setting("durability", run, series);
        return stated.equals(NOT_STATED) && !series.params().containsKey("peer")
                && !series.params().containsKey("cluster") ? "page-cache" : stated;
    }

    /** Returns where the log was stored: {@code memory}, or a file system such as tmpfs or ext4. */
    private static String storage(final RecordedRun run, final Series series) {
        final boolean inMemory = setting("durability", run, series).equals("memory")
                || setting("storage", run, series).equals("memory");
        return inMemory ? "memory" : run.environment().hosts().stream().findFirst()
                .orElse(run.environment()).fact("log_directory", "file_system");
    }

    private static String setting(final String name, final RecordedRun run, final Series series) {
        final String general = run.info().settings().getOrDefault(name, NOT_STATED);
        return series.params().getOrDefault(name, general);
    }
}
