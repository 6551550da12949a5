package io.quorate.benchmarks.cli;

import io.quorate.results.Links;
import io.quorate.results.run.Spellings;
import io.quorate.server.cli.BadInputException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Limits a comparison of builds to what the oldest of them can do, so that all do the same. */
final class OlderBuilds {
    private final List<ComparedBuild> builds;
    private final Consumer<String> notes;

    /** For builds that are prepared; there may be none. */
    OlderBuilds(final List<ComparedBuild> builds, final Consumer<String> notes) {
        this.builds = builds;
        this.notes = notes;
    }

    /**
     * Returns the sides without what some build lacks.
     *
     * @param typed the parameters of {@code -p}, which are refused rather than left out
     */
    List<PlanResolver.Side> restrict(final List<PlanResolver.Side> sides, final Set<String> typed) {
        final Optional<String> withoutSettings =
                first(build -> !build.hasParameter(Spellings.SETTINGS));
        final Optional<String> withoutLinks = first(build -> !build.hasParameter(Links.KEY));
        final Optional<String> withoutDelay = first(build -> !build.delaysFailovers());
        return sides.stream().map(side -> {
            Stream<BenchmarkCase> cases = side.cases().stream();
            if (withoutSettings.isPresent()) {
                cases = cases.map(each ->
                        withoutSettings(each, withoutSettings.get(), side, typed));
            }
            if (withoutLinks.isPresent()) {
                requireOldLinks(side.given(), withoutLinks.get());
                cases = cases.map(each -> each.with(Links.KEY, Links.LOOPBACK_64K.label()));
            }
            if (withoutDelay.isPresent()
                    && side.cases().stream().anyMatch(FailoverDelay::isDelayedFailover)) {
                notes.accept(FailoverDelay.note(withoutDelay.get() + " cannot delay them"));
                cases = cases.map(FailoverDelay::without);
            }
            return new PlanResolver.Side(side.name(), BenchmarkCase.distinct(cases), side.given(),
                    withoutSettings.isEmpty());
        }).toList();
    }

    private Optional<String> first(final Predicate<ComparedBuild> isOld) {
        return builds.stream().filter(isOld).map(ComparedBuild::name).findFirst();
    }

    private BenchmarkCase withoutSettings(final BenchmarkCase each, final String build,
            final PlanResolver.Side side, final Set<String> typed) {
        final Set<String> further = each.furtherSettings().keySet();
        for (final String key : further) {
            if (typed.stream().map(Spellings::name).anyMatch(key::equals) && side.cases().stream()
                    .allMatch(other -> other.furtherSettings().containsKey(key))) {
                throw new BadInputException(build + " has no parameter " + key
                        + ", and would measure something else; leave it out");
            }
        }
        if (!further.isEmpty()) {
            notes.accept(build + " cannot set " + String.join(", ", further) + " in "
                    + each.declaration().name() + ", so no build does");
        }
        return each.without(further);
    }

    private void requireOldLinks(final GivenParameters given, final String build) {
        final String why = build + " can only measure on " + Links.LOOPBACK_64K.description();
        if (!given.merged().getOrDefault(Links.KEY, List.of()).stream()
                .allMatch(Links.LOOPBACK_64K.label()::equals)) {
            throw new BadInputException(why + "; leave out the parameter links");
        }
        notes.accept(why + ", so all builds use that");
    }

    /** Notes where a build measures less well, and refuses one that lacks a parameter. */
    void noteLimits(final List<BenchmarkCase> cases) {
        builds.forEach(build -> noteLimits(build, cases));
    }

    private void noteLimits(final ComparedBuild build, final List<BenchmarkCase> cases) {
        if (build.lackingParams(cases).contains(Links.KEY) && TestHostLauncher.needHosts(cases
                .stream().map(each -> BenchmarkCatalogue.defaults(each.benchmark())).toList())) {
            notes.accept("the benchmarks of " + build.name()
                    + " do not notice if a member exits during a fork");
        }
        if (!build.profilers().equals(JmhFork.PROFILERS)) {
            notes.accept(build.name() + " may not record noise or a missed rate");
        }
        if (!build.seedsItsForks()) {
            noteFormerMethods(build, cases);
        }
    }

    private void noteFormerMethods(final ComparedBuild build, final List<BenchmarkCase> cases) {
        if (cases.stream()
                .anyMatch(each -> "0".equals(each.params().get("checkIntervalMs")))) {
            throw new BadInputException(build.name() + " does not support checkIntervalMs=0;"
                    + " compare once with checks, and once without that parameter");
        }
        if (cases.stream()
                .anyMatch(each -> !each.isOfTrials() && each.params().containsKey("rate"))) {
            notes.accept(build.name()
                    + " counts a latency above 1 % of an iteration as a missed rate");
        }
        if (cases.stream().anyMatch(BenchmarkCase::isOfTrials)) {
            notes.accept("the forks of " + build.name() + " all use the same random numbers, so the"
                    + " confidence intervals of its trials are too narrow");
        }
    }
}
