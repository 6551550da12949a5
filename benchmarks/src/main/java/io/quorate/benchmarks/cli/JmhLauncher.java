package io.quorate.benchmarks.cli;

import io.quorate.JvmFlags;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.benchmarks.profile.JfrProfiler;
import io.quorate.results.Links;
import io.quorate.results.run.Spellings;
import io.quorate.server.cli.BadInputException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Runs JMH's command line, with the JVM flags that Quorate needs in its forks. */
public final class JmhLauncher {
    private static final String UNCHECKED = "-Dagrona.disable.bounds.checks=true";

    private static final Map<String, String> PROFILERS = Map.of(
            "phases", ElectionPhasesProfiler.class.getName(), "latency",
            LatencyProfiler.class.getName(),
            "jfr", JfrProfiler.class.getName());

    private JmhLauncher() {
    }

    /**
     * Runs JMH's command line.
     *
     * @throws BadInputException for what JMH cannot parse, or if no benchmark has such a name
     */
    public static int run(final String... arguments) throws IOException {
        final CommandLineOptions typed = parse(arguments);
        if (isQuestion(typed)) {
            org.openjdk.jmh.Main.main(arguments);      // prints an answer, and runs nothing
            return 0;
        }
        final Set<BenchmarkListEntry> chosen =
                BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes());
        if (chosen.isEmpty()) {
            throw noBenchmark(typed.getIncludes(), null);
        }
        final List<String> notes = new ArrayList<>();
        final Map<String, List<String>> given = params(List.of(arguments));
        final Map<String, List<String>> params = withSettings(chosen, given, notes::add);
        if (!given.containsKey(Links.KEY) && needsLoopback(chosen, typed, params, notes::add)) {
            params.put(Links.KEY, List.of(Links.LOOPBACK.label()));
        }
        final List<BenchmarkCase> cases =
                BenchmarkCase.of(chosen, typed, GivenParameters.of(params));
        final boolean canAllRun = review(cases, given, notes::add);
        ForkJvmProbe.of(typed).check();
        if (TestHostLauncher.needHosts(BenchmarkCase.params(cases))) {
            TestHosts.orLoopback(true, notes::add);      // says why not, if they were asked for
        }
        final OptionalInt onHosts =
                TestHostLauncher.runIfNeeded(BenchmarkCase.params(cases), List.of(arguments));
        if (onHosts.isPresent()) {
            return onHosts.getAsInt();
        }
        notes.forEach(note -> System.err.println("note: " + note));
        final ChainedOptionsBuilder options = withFlags(typed, List.of());
        params.forEach((name, values) -> options.param(name, values.toArray(String[]::new)));
        if (measure(options.build()) < cases.size() || !canAllRun) {
            throw new IllegalStateException("a benchmark has failed, and has no valid row in the"
                    + " table; the reason is above");
        }
        return 0;
    }

    /** Runs JMH, and returns how many cases have a result. */
    private static long measure(final Options options) throws IOException {
        final Closeable lock = MachineLock.ofRun();
        try (lock) {
            return new Runner(options).run().stream().map(result ->
                    result.getParams().getBenchmark() + JmhParamsConverter.of(result.getParams()))
                    .distinct().count();
        } catch (final RunnerException e) {
            throw MachineLock.explained(e);
        }
    }

    /**
     * Returns the parameters in the form in which JMH passes them on. It drops any that no
     * benchmark declares, so such settings move into the parameter {@code settings}.
     */
    static Map<String, List<String>> withSettings(final Set<BenchmarkListEntry> chosen,
            final Map<String, List<String>> given, final Consumer<String> notes) {
        final List<BenchmarkListEntry> takers = chosen.stream()
                .filter(each -> Declaration.of(each.getUsername()).members().takeSettings())
                .toList();
        final Map<String, List<String>> params = new TreeMap<>(given);
        final Map<String, List<String>> moved = new TreeMap<>(given);
        moved.entrySet().removeIf(param -> takers.stream().allMatch(each ->
                BenchmarkCatalogue.defaults(each).containsKey(param.getKey())) || takers.stream()
                .anyMatch(each -> GivenParameters.whyLeftOut(each, param.getKey(), param.getValue())
                        .isPresent()) || MemberSettings.keyOf(param.getKey()).isEmpty());
        if (moved.isEmpty()) {
            return params;
        }
        PlanResolver.impliedDetector(GivenParameters.of(given).names()).ifPresent(detector -> {
            notes.accept("running with detector=" + detector);
            moved.put(MemberSettings.DETECTOR, List.of(detector));
        });
        params.keySet().removeAll(moved.keySet());
        params.put(Spellings.SETTINGS, given.getOrDefault(Spellings.SETTINGS, List.of("")).stream()
                .flatMap(typed -> BenchmarkCatalogue.combinations(moved).stream()
                        .map(one -> (typed + " " + Spellings.pack(one)).strip())).toList());
        return params;
    }

    private static boolean needsLoopback(final Set<BenchmarkListEntry> chosen, final Options typed,
            final Map<String, List<String>> params, final Consumer<String> notes) {
        final List<BenchmarkCase> cases =
                BenchmarkCase.of(chosen, typed, GivenParameters.of(params));
        if (PlannedNetwork.needsLoopback(cases)) {
            notes.accept(PlannedNetwork.SELECTS_LOOPBACK);
            return true;
        }
        return TestHostLauncher.needHosts(BenchmarkCase.params(cases))
                && TestHosts.orLoopback(false, notes) != Links.HOSTS;
    }

    /**
     * Notes what has no effect and what cannot run, and returns whether all cases can run. JMH
     * still measures the others, as it would by itself.
     *
     * @throws BadInputException if none can run
     */
    static boolean review(final List<BenchmarkCase> cases, final Map<String, List<String>> given,
            final Consumer<String> notes) {
        cases.forEach(BenchmarkCatalogue::checkOptions);
        final List<String> obstacles =
                cases.stream().flatMap(each -> BenchmarkCatalogue.whyNot(each).stream()).toList();
        if (obstacles.size() == cases.size()) {
            throw new BadInputException(obstacles.get(0));
        }
        obstacles.stream().distinct().forEach(why -> notes.accept("some cases will fail: " + why));
        ParameterEffects.notes(cases, given).forEach(notes);
        ParameterEffects.notesOnOptions(cases, cases.get(0).options()).forEach(notes);
        return obstacles.isEmpty();
    }

    /** Returns the parameters among JMH's arguments, in any spelling of {@code -p}. */
    static Map<String, List<String>> params(final List<String> arguments) {
        final Options typed = parse(arguments.toArray(String[]::new));
        final Map<String, List<String>> params = new TreeMap<>();
        arguments.stream().map(word -> word.replaceFirst("^--?p=?", "").replaceFirst("=.*", ""))
                .filter(name -> typed.getParameter(name).hasValue())
                .forEach(name -> params.put(name, List.copyOf(typed.getParameter(name).get())));
        return params;
    }

    static CommandLineOptions parse(final String... arguments) {
        try {
            return new CommandLineOptions(forJmh(arguments));
        } catch (final CommandLineOptionException e) {
            throw new BadInputException("JMH does not understand the arguments: " + e.getMessage()
                    + "; -h lists its options", e);
        }
    }

    /** Replaces the short names of our profilers, and commas at which JMH must not split. */
    private static String[] forJmh(final String... arguments) {
        final String[] words = arguments.clone();
        for (int i = 1; i < words.length; i++) {
            words[i] = words[i].contains("detector=") ? Spellings.withoutInnerCommas(words[i])
                    : words[i];
            if (words[i - 1].equals("-prof")) {
                final String name = words[i].replaceFirst(":.*", "");
                words[i] = PROFILERS.getOrDefault(name, name) + words[i].substring(name.length());
            }
        }
        return words;
    }

    /** Returns whether the options ask JMH only to print its help or a list. */
    static boolean isQuestion(final CommandLineOptions typed) {
        return typed.shouldHelp() || typed.shouldList() || typed.shouldListWithParams()
                || typed.shouldListProfilers() || typed.shouldListResultFormats();
    }

    static BadInputException noBenchmark(final List<String> includes, final Throwable cause) {
        return new BadInputException("no benchmark's name matches " + String.join(" or ", includes)
                + "; \"quorate list\" shows all benchmarks", cause);
    }

    /**
     * The flags of every fork: those of the build, and one that turns off Agrona's bounds checks,
     * as Aeron's own benchmarks do. Tests have the checks on.
     */
    public static List<String> flags() {
        return Stream.concat(JvmFlags.list().stream(), Stream.of(UNCHECKED)).toList();
    }

    /**
     * Returns the options with JVM flags added in this order: Quorate's, {@code more}, and the
     * user's {@code -jvmArgsPrepend}.
     */
    static ChainedOptionsBuilder withFlags(final Options typed, final List<String> more) {
        final Collection<String> flags = new ArrayList<>(flags());
        flags.addAll(more);
        flags.addAll(typed.getJvmArgsPrepend().orElse(List.of()));
        return new OptionsBuilder().parent(typed).jvmArgsPrepend(flags.toArray(String[]::new));
    }
}
