package io.quorate.results.run;

import io.quorate.results.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import tools.jackson.core.type.TypeReference;

/**
 * {@code view.json}: how a run's plan wants its figures to be shown.
 *
 * @param x       the parameter along the x axis; null to choose one
 * @param lines   the parameters that tell curves apart; empty to choose them
 * @param metrics the figures to show; empty for the main ones
 * @param cells   each cell of the plan. Several can have the same parameters, if a rule gives the
 *                value that another cell names
 */
public record RunView(String x, List<String> lines, List<String> metrics, List<Cell> cells) {
    /** The view of a run without a plan. */
    public static final RunView NONE = new RunView(null, List.of(), List.of(), List.of());

    private static final String FILE = "view.json";

    /** A benchmark with the parameters in force, and the rules that gave some of them. */
    public record Cell(String benchmark, SortedMap<String, String> params,
            Map<String, String> rules) {
    }

    /** Reads the view in a run's folder. */
    public static RunView read(final Path run) {
        final Path file = run.resolve(FILE);
        return Files.exists(file) ? Json.read(file, new TypeReference<>() {}) : NONE;
    }

    public void write(final Path run) {
        Json.write(run.resolve(FILE), this);
    }

    /** Returns the rules of each cell that has these parameters; at least one set. */
    public List<Map<String, String>> rulesOf(final Series series) {
        final List<Map<String, String>> rules = cells.stream()
                .filter(cell -> cell.benchmark.equals(series.benchmark())
                        && cell.params.equals(series.params()))
                .map(Cell::rules).distinct().toList();
        return rules.isEmpty() ? List.of(Map.of()) : rules;
    }
}
