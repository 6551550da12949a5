package io.quorate.benchmarks.cli;

import io.quorate.JvmFlags;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.benchmarks.profile.JfrProfiler;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.results.Links;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.Parameters;
import io.quorate.server.cli.BadInputException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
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
        final List<BenchmarkListEntry> chosen =
                BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes());
        if (chosen.isEmpty()) {
            throw noBenchmark(typed.getIncludes());
        }
        final List<String> notes = new ArrayList<>();
        final Map<String, List<String>> given = params(List.of(arguments));
        final Map<String, List<String>> params = asFields(chosen, given);
        if (!given.containsKey(Links.KEY)
                && needsLoopback(cases(chosen, typed, params, given.keySet()), notes)) {
            params.put(Links.KEY, List.of(Links.LOOPBACK.label()));
        }
        final List<BenchmarkCase> cases = cases(chosen, typed, params, given.keySet());
        given.keySet().removeIf(name -> name.matches("settings|roundTrip")
                && params.containsKey(name));
        final boolean canAllRun = review(cases, typed, given, notes::add);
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
        final long measured = measure(options.build());
        if (typed.getResultFormat().orElse(Defaults.RESULT_FORMAT) == ResultFormatType.JSON) {
            JmhJson.replaceParams(Path.of(typed.getResult().orElse("jmh-result.json")),
                    JmhParamsConverter::of);
        }
        if (measured < cases.size() || !canAllRun) {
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
    static Map<String, List<String>> asFields(final List<BenchmarkListEntry> chosen,
            final Map<String, List<String>> given) {
        final Map<String, List<String>> fields = new TreeMap<>();
        final Map<String, List<String>> settings = new TreeMap<>();
        for (final BenchmarkListEntry each : chosen) {
            each.getParams().orElse(Map.of()).keySet()
                    .forEach(field -> fields.computeIfAbsent(field,
                            _ -> given.getOrDefault(JmhParamsConverter.nameOf(each.getUsername(),
                                    field),
                                    given.get(field))));
            given.forEach((name, values) -> {
                if (!BenchmarkCatalogue.defaults(each).containsKey(name)
                        && GivenParameters.whyLeftOut(each, name, values).isEmpty()) {
                    GivenParameters.requireValid(name, values);
                    settings.put(name, values.stream().map(v -> v.replace(" ", "")).toList());
                }
            });
        }
        if (!settings.isEmpty()) {
            fields.put(JmhParamsConverter.SETTINGS, given
                    .getOrDefault(JmhParamsConverter.SETTINGS, List.of("")).stream()
                    .flatMap(typed -> BenchmarkCatalogue.combinations(settings).stream()
                            .map(one -> (typed + " " + Parameters.text(one)).strip())).toList());
        }
        return fields;
    }

    /** Returns the cases that JMH makes of these values of fields. */
    private static List<BenchmarkCase> cases(final List<BenchmarkListEntry> chosen,
            final Options typed, final Map<String, List<String>> fields, final Set<String> given) {
        return BenchmarkCase.distinct(chosen.stream().flatMap(each -> {
            final Map<String, List<String>> own = new TreeMap<>();
            each.getParams().orElse(Map.of()).forEach((field, values) ->
                    own.put(field, fields.getOrDefault(field, List.of(values))));
            final Options options = BenchmarkCase.of(each, typed, Map.of()).getFirst().options();
            return BenchmarkCatalogue.combinations(own).stream().map(one -> new BenchmarkCase("",
                    each, JmhParamsConverter.of(each.getUsername(), one), Map.of(), given,
                    options, 0));
        }).toList());
    }

    private static boolean needsLoopback(final List<BenchmarkCase> cases,
            final List<String> notes) {
        if (PlannedNetwork.needsLoopback(cases)) {
            notes.add(PlannedNetwork.SELECTS_LOOPBACK);
            return true;
        }
        return TestHostLauncher.needHosts(BenchmarkCase.params(cases))
                && TestHosts.orLoopback(false, notes::add) != Links.HOSTS;
    }

    /**
     * Notes what has no effect and what cannot run, and returns whether all cases can run. JMH
     * still measures the others, as it would by itself.
     *
     * @throws BadInputException if none can run
     */
    static boolean review(final List<BenchmarkCase> cases, final Options typed,
            final Map<String, List<String>> given, final Consumer<String> notes) {
        cases.forEach(BenchmarkCatalogue::checkOptions);
        final List<String> obstacles =
                cases.stream().flatMap(each -> BenchmarkCatalogue.whyNot(each).stream()).toList();
        if (obstacles.size() == cases.size()) {
            throw new BadInputException(obstacles.get(0));
        }
        obstacles.stream().distinct().forEach(why -> notes.accept("some cases will fail: " + why));
        ParameterEffects.notes(cases, given).forEach(notes);
        ParameterEffects.notesOnOptions(cases, typed).forEach(notes);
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
                    + Stream.of(arguments).filter(word -> word.startsWith("--"))
                            .map(word -> word.substring(2).replaceFirst("=.*", ""))
                            .filter(name -> MemberSettings.keyOf(name).isPresent()
                                    || Plan.WORDS.contains(name)
                                    || BenchmarkCatalogue.paramNames().contains(name))
                            .findFirst().map(name -> "; write -p " + name + "=VALUE")
                            .orElse("; -h lists its options"), e);
        }
    }

    /** Replaces the short names of our profilers, and commas at which JMH must not split. */
    private static String[] forJmh(final String... arguments) {
        final String[] words = arguments.clone();
        for (int i = 1; i < words.length; i++) {
            words[i] = words[i].contains("detector=") ? GivenParameters.withoutInnerCommas(words[i])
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

    static BadInputException noBenchmark(final List<String> includes) {
        return new BadInputException("no benchmark's name matches " + String.join(" or ", includes)
                + "; did you mean "
                + TypoSuggestion.to(includes.isEmpty() ? "" : includes.getFirst(),
                        Stream.of(Plan.SHIPPED.stream(),
                                Stream.of("election", "failover", "commits"),
                                BenchmarkCatalogue.matching(List.of(), List.of()).stream()
                                        .map(BenchmarkCatalogue::className))
                                .flatMap(names -> names).toList())
                + "? \"quorate list\" shows all benchmarks");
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
