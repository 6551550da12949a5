package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.internal.sim.cluster.PlantedBug;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.TestInfo;

/**
 * Looks for a planted bug, and keeps the table in {@code planted-bugs.txt} of the first seed that
 * finds it. That seed is tried first; the search from seed 1 follows only if the simulator has
 * changed so that it finds nothing. The long run always searches from seed 1, and so does {@code
 * -Dquorate.record=true}, which writes the seed into the table. A bug that the table does not name
 * fails.
 */
final class BugHunt {
    private static final int SEEDS = 500;
    private static final boolean IS_RECORDING = Boolean.getBoolean("quorate.record");
    private static final boolean IS_LONG_RUN = Boolean.getBoolean("quorate.long");
    /** It hung, or its history takes too long to judge: neither tells which rule was broken. */
    private static final String NO_VERDICT = "(?s)I13 .*|I11 linearizability: undecided.*";
    private static final Path FILE = Path.of("src/test/resources/planted-bugs.txt");
    private static final String HEAD = "| planted bug | found by | seeds |";

    private final String bug;

    BugHunt(final TestInfo test) {
        bug = words(test.getTestMethod().orElseThrow().getName());
    }

    /** {@code aVoteThatIsForgottenIsFound} as "a vote that is forgotten". */
    private static String words(final String name) {
        return name.replaceAll("(?:Is|Are)Found$", "").replaceAll("([A-Z])", " $1")
                .toLowerCase(java.util.Locale.ROOT);
    }

    /**
     * Requires that the bug is found, by a rule whose sentence looks like that. A seed in which the
     * bug breaks another rule first is passed over, and so is one that makes no progress without
     * the bug either.
     */
    void assertFound(final String rule, final PlantedBug plant) {
        assertFound(rule, () -> plant);
    }

    /** A bug with state is made anew for each seed, or a recorded seed would not replay alone. */
    void assertFound(final String rule, final Supplier<PlantedBug> plant) {
        assertFound(rule, seed -> Simulation.of(seed).minutes(1).plant(plant.get()));
    }

    void assertFound(final String rule, final LongFunction<Simulation> planted) {
        if (!IS_RECORDING) {
            final long recorded = recordedSeed();
            if (!IS_LONG_RUN && verdict(rule, planted, recorded)
                    .filter(sentence -> breaks(rule, sentence)).isPresent()) {
                return;
            }
            if (!IS_LONG_RUN) {
                System.out.println("WARNING: seed " + recorded + " no longer finds " + bug
                        + ", so each run must search; -Dquorate.record=true records another");
            }
        }
        for (long seed = 1; seed <= SEEDS; seed++) {
            final Optional<String> sentence = verdict(rule, planted, seed);
            if (sentence.isPresent()) {
                assertTrue(breaks(rule, sentence.get()), sentence.get());
                if (IS_RECORDING) {
                    record(sentence.get(), seed);
                }
                return;
            }
        }
        fail("not found in " + SEEDS + " seeds: " + bug);
    }

    /** The sentence of the rule that the bug breaks in this seed, if it breaks one. */
    private Optional<String> verdict(final String rule, final LongFunction<Simulation> planted,
            final long seed) {
        try {
            planted.apply(seed).run();
            return Optional.empty();
        } catch (final SimulationFailure failure) {
            final String sentence = failure.sentence()
                    .replaceFirst("^java\\.lang\\.", "a member ended by itself: ");
            System.out.println(bug + ": seed " + seed + ": " + sentence);
            if (IS_RECORDING && sentence.contains("the logs kept growing")) {
                return Optional.empty();         // that verdict takes minutes in each run
            }
            final boolean isPassedOver = breaks(rule, sentence)
                    ? sentence.startsWith("I13 ") && !isSound(planted.apply(seed))
                    : sentence.matches(NO_VERDICT) || isSound(planted.apply(seed));
            return isPassedOver ? Optional.empty() : Optional.of(sentence);
        }
    }

    private static boolean breaks(final String rule, final String sentence) {
        return sentence.matches("(?s)" + rule);
    }

    /** Whether the same run ends well without the bug: no progress may have any other reason. */
    private static boolean isSound(final Simulation simulation) {
        try {
            simulation.plant(PlantedBug.NONE).run();
            return true;
        } catch (final SimulationFailure failure) {
            System.out.println("without the bug: " + failure.sentence());
            return false;
        }
    }

    private long recordedSeed() {
        return lines().stream().filter(line -> line.startsWith("| " + bug + " |"))
                .map(row -> Long.parseLong(row.replaceFirst(".*\\| (\\d+) \\|$", "$1")))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        FILE + " does not name \"" + bug + "\"; -Dquorate.record=true adds it"));
    }

    private void record(final String sentence, final long seed) {
        final String rule = sentence.replaceAll("(?s):.*", "")
                .replaceFirst("^node \\d+ (misused) its", "$1");
        try {
            Files.write(FILE, with(lines(), "| " + bug + " | " + rule + " | " + seed + " |"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines() {
        try {
            return Files.readAllLines(FILE);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lines with that row in their table, whose rows are in the order of the alphabet. */
    private List<String> with(final List<String> lines, final String row) {
        final int first = lines.indexOf(HEAD) + 2;
        int end = first;
        final Map<String, String> rows = new TreeMap<>();
        while (end < lines.size() && lines.get(end).startsWith("|")) {
            rows.put(lines.get(end).substring(2, lines.get(end).indexOf(" |", 2)), lines.get(end));
            end++;
        }
        rows.put(bug, row);
        final List<String> written = new ArrayList<>(lines.subList(0, first));
        written.addAll(rows.values());
        written.addAll(lines.subList(end, lines.size()));
        return written;
    }
}
