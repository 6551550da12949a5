package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.node.NodeConfig;
import io.quorate.raft.Configuration;
import io.quorate.results.Links;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.server.cli.BadInputException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Turns the cases that a command asks for into those that run. It adds what the given parameters
 * imply, refuses what cannot run, and collects the notes. All sides of a comparison are resolved
 * together, so that what it adds makes no difference between them.
 */
final class PlanResolver {
    private static final String FAULT = "fault";

    private final HostsOptions hosts;
    private final List<String> typed;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<BenchmarkCase, String> impossible = new LinkedHashMap<>();
    private List<Side> sides = List.of();

    /** The cases of one configuration, and the parameters that were given for them. */
    record Side(List<BenchmarkCase> cases, Map<String, List<String>> given) {
        private Side changed(final UnaryOperator<BenchmarkCase> change) {
            return new Side(cases.stream().map(change).toList(), given);
        }

        private boolean leavesOpen(final String parameter) {
            return !given.containsKey(parameter);
        }
    }

    /** For the command with these words, which it may run again on other hosts. */
    PlanResolver(final HostsOptions hosts, final List<String> typed) {
        this.hosts = hosts;
        this.typed = typed;
    }

    /** Resolves a command with one side. It leaves out the cases that are {@link #impossible}. */
    List<BenchmarkCase> resolve(final List<BenchmarkCase> cases,
            final Map<String, List<String>> given) {
        return resolve(List.of(new Side(cases, given))).getFirst();
    }

    /**
     * Returns the cases of each side.
     *
     * @throws BadInputException if one cannot run
     */
    List<List<BenchmarkCase>> resolve(final List<Side> asked) {
        sides = asked;
        SshHostLauncher.defaults(hosts.count())
                .forEach((name, value) -> setUnlessGiven(name, value, each -> true));
        chooseSilentFault();
        chooseLinksOfRelay();
        check();
        fallBackToLoopback();
        change(this::afterTheStart);
        change(PlanResolver::withTimeOfDetection);
        return sides.stream().map(Side::cases).toList();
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

    private void chooseSilentFault() {
        final Predicate<BenchmarkCase> isKill = each -> each.declaration().members()
                == Members.PROCESSES && Fault.KILL9.label().equals(each.params().get(FAULT));
        final boolean asksForDetection = sides.stream()
                .flatMap(side -> side.given.keySet().stream())
                .anyMatch(key -> key.matches("heartbeat|election-timeout|detector")
                        || SettingsInForce.READERS.containsKey(key));
        if (asksForDetection && setUnlessGiven(FAULT, Fault.PAUSE.label(), isKill)) {
            note("running with fault=pause, because no interval matters after kill -9");
        }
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

    private void check() {
        final List<String> ofHosts = SshHostLauncher.review(all(), hosts.count());
        all().forEach(BenchmarkCatalogue::checkOptions);
        all().forEach(each -> BenchmarkCatalogue.whyNot(each)
                .ifPresent(why -> impossible.put(each, why)));
        sides = sides.stream().map(side -> new Side(side.cases.stream()
                .filter(each -> !impossible.containsKey(each)).toList(), side.given)).toList();
        impossible.forEach((each, why) -> {
            if (sides.size() > 1 || !isCovered(each)) {
                throw new BadInputException(why);
            }
        });
        notes.addAll(ofHosts);
        notes.addAll(SshHostLauncher.notesOn(SshHosts.givenFacts()));
        sides.forEach(side ->
                notes.addAll(ParameterEffects.notes(side.cases, side.given)));
    }

    /** Whether each value that was given for a case is measured in another one of its benchmark. */
    private boolean isCovered(final BenchmarkCase lost) {
        final List<Map<String, String>> others = all().stream()
                .filter(each -> each.benchmark().equals(lost.benchmark()))
                .map(BenchmarkCase::shown).toList();
        return !others.isEmpty() && Parameters.only(sides.getFirst().given.keySet(), lost.shown())
                .entrySet().stream().allMatch(value -> others.stream()
                        .anyMatch(other -> other.entrySet().contains(value)));
    }

    /** Returns the combinations that cannot run although each of their values can, and why. */
    Map<BenchmarkCase, String> impossible() {
        return impossible;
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
        final NodeConfig.Timing timing = MemberSettings
                .parse(MemberSettings.of(each.params()), Configuration.VOTERS_MAX).timing();
        final double detectionSeconds = (each.params().containsKey(Parameters.CHECK_TIMEOUT)
                ? MemberSettings.checksNs(timing) : timing.electionTimeoutNsMin()) / 1e9;
        final double calmSeconds = Quantity.millis(each.params().getOrDefault("calm", "0")) / 1e3;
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
