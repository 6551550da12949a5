package io.quorate.results.compare;

import io.quorate.results.ResultsException;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotTables;
import java.util.List;
import java.util.Optional;

/**
 * Prints how many samples were disturbed, and the figures without them. Disturbed samples are never
 * dropped: a figure that holds only without them is one of a quieter machine.
 */
public final class NoiseTable {
    private NoiseTable() {
    }

    /**
     * Formats the noise of one run: empty without {@code noise.csv}, a sentence if nothing was
     * disturbed.
     */
    public static String render(final RecordedRun run) {
        final String sentence = run.noiseSentence();
        if (sentence.isEmpty()) {
            return "";
        }
        final Optional<RecordedRun> quiet = run.withoutDisturbed();
        if (quiet.isEmpty()) {
            return "noise: " + sentence + "\n";
        }
        final Pivot left = Pivot.of(List.of(quiet.get()));
        return "noise: " + sentence + "; the figures above include them. "
                + (left.isEmpty() ? "Without them, no samples are left.\n"
                        : "Without them:\n\n" + new PivotTables(left).text());
    }

    /** Says how many samples of two compared runs were disturbed; empty if that is not known. */
    static Optional<String> sentence(final Comparison comparison) {
        final String a = comparison.a().noiseSentence();
        final String b = comparison.b().noiseSentence();
        return a.isEmpty() || b.isEmpty() ? Optional.empty()
                : Optional.of("noise: A " + a + ", B " + b);
    }

    /** Formats the noise of two compared runs, and their comparison without disturbed samples. */
    static String render(final Comparison comparison) {
        return sentence(comparison).map(sentence -> render(comparison, sentence)).orElse("");
    }

    private static String render(final Comparison comparison, final String sentence) {
        final RecordedRun a = comparison.a();
        final RecordedRun b = comparison.b();
        final Optional<RecordedRun> quietA = a.withoutDisturbed();
        final Optional<RecordedRun> quietB = b.withoutDisturbed();
        if (quietA.isEmpty() && quietB.isEmpty()) {
            return sentence + "\n";
        }
        return sentence + "; the figures above include them. Without them:\n\n"
                + rows(quietA.orElse(a), quietB.orElse(b), comparison) + "\n";
    }

    private static String rows(final RecordedRun a, final RecordedRun b,
            final Comparison whole) {
        try {
            final Comparison rest = whole.ofParts(a, b);
            return rest.rows().isEmpty() ? "too few samples are left to compare\n"
                    : ComparisonTable.rows(rest);
        } catch (final ResultsException e) {
            return "nothing is left to compare\n";
        }
    }
}
