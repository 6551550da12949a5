package io.quorate.results.run;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.type.TypeReference;

/**
 * {@code run.json}: what was run, from which commit, with which settings.
 *
 * @param schema      version of the folder's layout.
 * @param name        the run's short name.
 * @param startedUtc  when it began, ISO 8601.
 * @param finishedUtc when it ended; null while it is under way.
 * @param host        the host's name.
 * @param commandLine the words that were typed.
 * @param settings    the settings after all defaults.
 * @param seed        what every random choice was drawn from.
 * @param git         the commit.
 * @param jvmFlags    the flags that every fork was given.
 * @param noise       what the neighbours took meanwhile, in percent; empty while it is under way.
 */
public record RunInfo(
        int schema,
        String name,
        String startedUtc,
        String finishedUtc,
        String host,
        List<String> commandLine,
        SortedMap<String, String> settings,
        long seed,
        Git git,
        List<String> jvmFlags,
        Map<String, Double> noise) {

    /** The layout that this version writes and reads. */
    static final int SCHEMA = 1;
    static final String FILE = "run.json";

    static RunInfo started(
            final RunPlan plan, final String startedUtc, final String host, final Git git) {
        return new RunInfo(
                SCHEMA, plan.name(), startedUtc, null, host, plan.commandLine(),
                new TreeMap<>(plan.settings()), plan.seed(), git, plan.jvmFlags(), Map.of());
    }

    RunInfo finished(final String atUtc, final Map<String, Double> noiseMeanwhile) {
        return new RunInfo(
                schema, name, startedUtc, atUtc, host, commandLine, settings, seed, git, jvmFlags,
                noiseMeanwhile);
    }

    /** Returns the command that runs the suite with these arguments, quoted for a shell. */
    public static String shellCommand(final List<String> arguments) {
        return "./quorate " + arguments.stream()
                .map(word -> word.matches("[A-Za-z0-9_./=,:@%+-]+") ? word
                        : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    void write(final Path directory) {
        Json.write(directory.resolve(FILE), this);
    }

    public static RunInfo read(final Path directory) {
        final Path file = directory.resolve(FILE);
        final RunInfo info = Json.read(file, new TypeReference<>() {});
        if (info.schema != SCHEMA) {
            throw new ResultsException(file + " has schema " + info.schema
                    + ", but this version reads schema " + SCHEMA
                    + "; use the version that wrote it");
        }
        if (info.name == null || info.host == null || info.startedUtc == null
                || info.settings == null || info.git == null || info.noise == null) {
            throw new ResultsException(file
                    + " is missing one of the keys name, host, started_utc, settings, git, noise; "
                    + Json.REMEDY);
        }
        return new RunInfo(info.schema, info.name, info.startedUtc, info.finishedUtc, info.host,
                info.commandLine, EarlierRuns.settings(info.settings), info.seed, info.git,
                info.jvmFlags, info.noise);
    }
}
