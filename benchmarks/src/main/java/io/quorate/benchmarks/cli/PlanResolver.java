package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.detector.DetectorKind;
import io.quorate.raft.Configuration;
import io.quorate.results.Links;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.Spellings;
import java.io.PrintWriter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Turns the cases that a command asks for into those that run. It adds what the given parameters
 * imply, refuses what cannot run, and collects the notes. All sides of a comparison are resolved
 * together, so that what it adds makes no difference between them.
 */
final class PlanResolver {
    private static final int HEARTBEATS_IN_A_TIMEOUT = 3;
    private static final String FAULT = "fault";

    private final HostsOptions hosts;
    private final List<String> typed;
    private final Set<String> notes = new LinkedHashSet<>();
    private List<Side> sides = List.of();

    /**
     * The cases of one configuration.
     *
     * @param name          for notes; empty if there is only one
     * @param takesSettings false if its forks know only the parameters that benchmarks declare
     */
    record Side(String name, List<BenchmarkCase> cases, GivenParameters given,
            boolean takesSettings) {
        Side(final String name, final List<BenchmarkCase> cases, final GivenParameters given) {
            this(name, cases, given, true);
        }

        private Side changed(final UnaryOperator<BenchmarkCase> change) {
            return new Side(name, BenchmarkCase.distinct(cases.stream().map(change).map(each ->
                    takesSettings ? each : each.without(each.furtherSettings().keySet()))), given,
                    takesSettings);
        }

        private boolean leavesOpen(final String parameter) {
            return !given.names().contains(parameter);
        }
    }

    /** For the command with these words, which it may run again on other hosts. */
    PlanResolver(final HostsOptions hosts, final List<String> typed) {
        this.hosts = hosts;
        this.typed = typed;
    }

    /** Resolves a command with one side. */
    List<BenchmarkCase> resolve(final List<BenchmarkCase> cases, final GivenParameters given) {
        return resolve(List.of(new Side("", cases, given))).get(0);
    }

    /**
     * Returns the cases of each side.
     *
     * @throws BadInputException if one cannot run
     */
    List<List<BenchmarkCase>> resolve(final List<Side> asked) {
        sides = asked.stream().map(this::withDetector).toList();
        SshHostLauncher.defaults(hosts.count())
                .forEach((name, value) -> setUnlessGiven(name, value, each -> true));
        chooseSilentFault();
        fitTimeouts();
        chooseLinksOfRelay();
        FailoverDelay.obstacle(all(), typed).ifPresent(this::removeDelayOfFailovers);
        check();
        fallBackToLoopback();
        change(this::afterTheStart);
        change(PlanResolver::withTimeOfDetection);
        return sides.stream().map(Side::cases).toList();
    }

    /** Checks cases whose detectors, timeouts and estimates a command has planned itself. */
    List<BenchmarkCase> accept(final List<BenchmarkCase> planned, final GivenParameters given) {
        sides = List.of(new Side("", planned, given));
        check();
        fallBackToLoopback();
        return all();
    }

    private List<BenchmarkCase> all() {
        return sides.stream().flatMap(side -> side.cases.stream()).toList();
    }

    private void change(final UnaryOperator<BenchmarkCase> change) {
        sides = sides.stream().map(side -> side.changed(change)).toList();
    }

    /** Sets a parameter in the chosen cases of each side that leaves it open; false if in none. */
    private boolean setUnlessGiven(final String name, final String value,
            final Predicate<BenchmarkCase> isChosen) {
        final List<String> before = all().stream().map(BenchmarkCase::id).toList();
        sides = sides.stream().map(side -> !side.leavesOpen(name) ? side
                : side.changed(each -> isChosen.test(each) ? each.with(name, value) : each))
                .toList();
        return !before.equals(all().stream().map(BenchmarkCase::id).toList());
    }

    /** Returns the detector that reads these settings, unless they name one themselves. */
    static Optional<String> impliedDetector(final Set<String> given) {
        final List<List<DetectorKind>> readers = given.stream()
                .filter(IdleParameters.READERS::containsKey).map(IdleParameters.READERS::get)
                .toList();
        final List<DetectorKind> kinds = readers.stream()    // one that is needed anyway will do
                .map(each -> each.stream().filter(kind -> readers.contains(List.of(kind)))
                        .findFirst().orElse(each.get(0)))
                .distinct().sorted().toList();
        return kinds.isEmpty() || given.contains(MemberSettings.DETECTOR) ? Optional.empty()
                : Optional.of(DetectorKind.label(kinds).replace(',', '+'));
    }

    private Side withDetector(final Side side) {
        final String detector = impliedDetector(side.given.names()).orElse(null);
        return detector == null ? side : side.changed(each -> {
            if (!each.declaration().members().takeSettings()
                    || detector.equals(each.declaration().settings()
                            .get(MemberSettings.DETECTOR))) {
                return each;
            }
            note((side.name.isEmpty() ? "" : side.name + ": ") + "running with detector=" + detector
                    + ", which reads " + side.given.names().stream()
                            .filter(IdleParameters.READERS::containsKey).sorted()
                            .collect(Collectors.joining(", ")));
            return each.with(MemberSettings.DETECTOR, detector);
        });
    }

    private void chooseSilentFault() {
        final Predicate<BenchmarkCase> isKill = each -> each.declaration().members()
                == Members.PROCESSES && Fault.KILL9.label().equals(each.params().get(FAULT));
        final boolean asksForDetection = all().stream().filter(isKill)
                .flatMap(each -> each.furtherSettings().keySet().stream())
                .anyMatch(key -> key.matches("heartbeat|election-timeout|detector")
                        || IdleParameters.READERS.containsKey(key));
        if (asksForDetection && setUnlessGiven(FAULT, Fault.PAUSE.label(), isKill)) {
            note("running with fault=pause, because no interval matters after kill -9");
        }
    }

    /** All heartbeats of a benchmark get the same timeouts, so that only the heartbeat varies. */
    private void fitTimeouts() {
        final Map<String, Double> longestMs = sides.stream()
                .filter(side -> side.leavesOpen(Spellings.TIMEOUT))
                .flatMap(side -> side.cases.stream())
                .filter(each -> millis(each.settings().getOrDefault(MemberSettings.HEARTBEAT, ""))
                        >= millis(MemberSettings.timeoutIn(each.settings()).split("\\.\\.", 2)[0]))
                .collect(Collectors.toMap(each -> each.benchmark().getUsername(),
                        each -> millis(each.settings().get(MemberSettings.HEARTBEAT)), Math::max,
                        TreeMap::new));
        longestMs.forEach((benchmark, heartbeatMs) -> {
            final long minMs = (long) Math.ceil(HEARTBEATS_IN_A_TIMEOUT * heartbeatMs);
            final String timeout = minMs + "ms.." + 2 * minMs + "ms";
            if (heartbeatMs <= millis("1min") && setUnlessGiven(Spellings.TIMEOUT, timeout,
                    each -> each.benchmark().getUsername().equals(benchmark))) {
                note("running with election-timeout=" + timeout + ", because the default is too"
                        + " short for these heartbeats");
            }
        });
    }

    private static double millis(final String duration) {
        return Quantity.of(duration).map(time -> time.amount().doubleValue()).orElse(0.0);
    }

    private static boolean isOnTestHosts(final BenchmarkCase each) {
        return Links.HOSTS.label().equals(each.params().get(Links.KEY));
    }

    private void chooseLinksOfRelay() {
        if (PlannedNetwork.needsLoopback(all()) && setUnlessGiven(Links.KEY, Links.LOOPBACK.label(),
                PlanResolver::isOnTestHosts)) {
            note(PlannedNetwork.SELECTS_LOOPBACK);
        }
    }

    /** Tries to make test hosts, so it comes after the checks, which start nothing. */
    private void fallBackToLoopback() {
        final boolean isAsked = sides.stream().anyMatch(side -> !side.leavesOpen(Links.KEY)
                && side.cases.stream().anyMatch(PlanResolver::isOnTestHosts));
        if (all().stream().anyMatch(PlanResolver::isOnTestHosts)
                && TestHosts.orLoopback(isAsked, this::note) != Links.HOSTS) {
            setUnlessGiven(Links.KEY, Links.LOOPBACK.label(), PlanResolver::isOnTestHosts);
        }
    }

    private void removeDelayOfFailovers(final String obstacle) {
        note(FailoverDelay.note(obstacle));
        change(FailoverDelay::without);
    }

    private void check() {
        final List<String> ofHosts = SshHostLauncher.review(all(), hosts.count());
        BenchmarkCatalogue.check(all());
        notes.addAll(ofHosts);
        notes.addAll(SshHostLauncher.notesOn(SshHosts.givenFacts()));
        sides.forEach(side ->
                notes.addAll(ParameterEffects.notes(side.cases, side.given.merged())));
    }

    /** JMH counts what a fork does to start its cluster as part of the first iteration. */
    private BenchmarkCase afterTheStart(final BenchmarkCase each) {
        if (!each.declaration().members().takeSettings() || each.options().getProfilers().stream()
                .noneMatch(profiler -> profiler.getKlass().matches("gc|.*\\.GCProfiler"))) {
            return each;
        }
        if (each.declaration().has(Trait.STOPS_LEADER)) {
            note("-prof gc covers all of a trial, and so the restart of the member that it stops");
        }
        if (each.warmups() > 0) {
            return each;
        }
        note("running with -wi 1, so that -prof gc leaves out the start of the cluster");
        return each.with(new OptionsBuilder().warmupIterations(1));
    }

    private static BenchmarkCase withTimeOfDetection(final BenchmarkCase each) {
        if (!each.declaration().has(Trait.STOPS_LEADER)) {
            return each;
        }
        final double detectionSeconds = MemberSettings.detectionNsMax(MemberSettings
                .parse(each.settings(), Configuration.VOTERS_MAX).timing()) / 1e9;
        final double calmSeconds =
                Integer.parseInt(each.params().getOrDefault("calmMs", "0")) / 1e3;
        return each.describedAs(each.title(),
                each.seconds() + each.iterations() * (detectionSeconds + calmSeconds));
    }

    /** Adds a sentence, without a full stop, on something that limits or changes the run. */
    void note(final String sentence) {
        notes.add(sentence);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    /**
     * Runs the whole command again where the resolved cases need it: with the user's hosts, or on
     * the client's test host. Returns its exit code; nothing if this JVM is to go on. Say nothing
     * to the user before, or it is said twice.
     *
     * @param forksMoveThemselves whether each fork is another build, which makes its own test hosts
     */
    OptionalInt moveIfNeeded(final boolean forksMoveThemselves, final PrintWriter out) {
        final OptionalInt bySsh = SshHostLauncher.runIfNeeded(hosts, all(), typed, out);
        return bySsh.isPresent() || forksMoveThemselves ? bySsh
                : TestHostLauncher.runIfNeeded(BenchmarkCase.params(all()), typed);
    }
}
