package io.quorate.results.run;

import io.quorate.results.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.type.TypeReference;

/**
 * {@code journal.json}: what a run's forks were to measure, and where the run departed from what
 * was typed. Runs of earlier versions have none.
 *
 * @param cases    each benchmark with its parameters, in the order of the plan
 * @param code     a checksum of what the forks run; null if it is not known
 * @param notes    what the command said about settings that it changed or could not apply
 * @param failures the forks that have failed, the oldest first
 * @param codeOfCases for each case that has a result, a checksum of the code that it alone runs
 */
public record RunJournal(List<String> cases, String code, List<String> notes,
        List<FailedFork> failures, Map<String, String> codeOfCases) {
    private static final String FILE = "journal.json";

    /**
     * A fork that has failed.
     *
     * @param of        one of the journal's cases
     * @param title     that case's short name
     * @param violation whether it broke a safety check, which no later fork makes up for
     */
    public record FailedFork(String of, String title, String reason, boolean violation) {
        /** Returns what a reader must know once the fork has been repeated. */
        public String note() {
            return "a fork of " + title + " failed (" + reason + ") and was repeated later, so it"
                    + " was not interleaved with the others";
        }
    }

    /** Accepts the journal of an earlier version. */
    public RunJournal {
        codeOfCases = codeOfCases == null ? Map.of() : codeOfCases;
    }

    /** Creates the journal of a run that has no result yet. */
    public RunJournal(final List<String> cases, final String code, final List<String> notes,
            final List<FailedFork> failures) {
        this(cases, code, notes, failures, Map.of());
    }

    /** Reads the journal in a run's folder; an empty one if there is none. */
    public static RunJournal read(final Path run) {
        final Path file = run.resolve(FILE);
        return Files.exists(file) ? Json.read(file, new TypeReference<>() {})
                : new RunJournal(List.of(), null, List.of(), List.of());
    }

    /** Replaces the journal in a run's folder. */
    public void write(final Path run) {
        Json.write(run.resolve(FILE), this);
    }

    /** Returns a copy with one more failure. */
    public RunJournal with(final FailedFork failure) {
        return new RunJournal(cases, code, notes,
                Stream.concat(failures.stream(), Stream.of(failure)).toList(), codeOfCases);
    }

    /** Returns a copy with the checksum of a case's own code. */
    public RunJournal withCode(final String of, final String checksum) {
        final Map<String, String> all = new TreeMap<>(codeOfCases);
        all.put(of, checksum);
        return new RunJournal(cases, code, notes, failures, all);
    }
}
