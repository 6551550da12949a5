package io.quorate.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A grid of settings under way or finished: {@code cells.csv} in a folder of its own, a line for
 * each cell as soon as it is known, so that an interrupted sweep goes on where it was.
 */
public final class Sweep {
    static final String FILE = "cells.csv";

    private final Path folder;
    private final Map<String, SweepCell> cells = new LinkedHashMap<>();

    private Sweep(final Path folder) {
        this.folder = folder;
    }

    /**
     * Opens the sweep in {@code folder} with its finished cells, or starts a new one. A cell whose
     * line an interrupted run left unfinished is measured again.
     */
    public static Sweep open(final Path folder) {
        final Sweep sweep = new Sweep(folder);
        final Path file = folder.resolve(FILE);
        try {
            Files.createDirectories(folder);
            if (!Files.exists(file)) {
                AtomicFileWriter.replace(file, SweepCell.HEADER + "\n");
            }
            sweep.read(file);
            return sweep;
        } catch (final IOException e) {
            throw Json.unreadable(file, e);
        }
    }

    /** Whether a folder holds a sweep. */
    public static boolean isIn(final Path folder) {
        return Files.isRegularFile(folder.resolve(FILE));
    }

    private void read(final Path file) throws IOException {
        final String text = Files.readString(file);
        final String whole = withAllColumns(text.substring(0, text.lastIndexOf('\n') + 1));
        final List<String> lines = whole.lines().toList();
        if (lines.isEmpty() || !lines.get(0).equals(SweepCell.HEADER)) {
            throw new ResultsException(file + " is no sweep: its first line is not "
                    + SweepCell.HEADER + "; " + Json.REMEDY);
        }
        for (int i = 1; i < lines.size(); i++) {
            try {
                final SweepCell cell = SweepCell.parse(lines.get(i));
                cells.put(cell.key(), cell);
            } catch (final IllegalArgumentException e) {
                throw new ResultsException(file + ": line " + (i + 1) + " is no cell; "
                        + Json.REMEDY, e);
            }
        }
        if (!whole.equals(text)) {
            AtomicFileWriter.replace(file, whole);
        }
    }

    /** Adds an empty last column to lines that an earlier version wrote. */
    private static String withAllColumns(final String lines) {
        final String header = SweepCell.SHORTER_HEADER + "\n";
        return lines.startsWith(header) ? SweepCell.HEADER + "\n"
                + lines.substring(header.length()).replace("\n", ",\n") : lines;
    }

    public Path folder() {
        return folder;
    }

    /** Whether the cell with {@code key} has been measured. */
    public boolean has(final String key) {
        return cells.containsKey(key);
    }

    /** Appends a cell to the file. If the write fails, the earlier cells stay intact. */
    public void add(final SweepCell cell) {
        AtomicFileWriter.append(folder.resolve(FILE), cell.line() + "\n");
        cells.put(cell.key(), cell);
    }

    /** Returns a view with only the cells that have these keys. */
    public Sweep only(final Collection<String> keys) {
        final Sweep some = new Sweep(folder);
        some.cells.putAll(cells);
        some.cells.keySet().retainAll(keys);
        return some;
    }

    /** Returns a view with only the cells measured at {@code rate} commands a second. */
    public Sweep ofRate(final int rate) {
        return only(cells.values().stream().filter(cell -> cell.rate() == rate)
                .map(SweepCell::key).toList());
    }

    /** All cells measured so far. */
    public List<SweepCell> cells() {
        return List.copyOf(cells.values());
    }

    /**
     * Returns the Pareto front of p99 election time and needless elections, sorted by p99. No other
     * cell is better than one of these in both.
     */
    public List<SweepCell> front() {
        final List<SweepCell> front = new ArrayList<>();
        cells.values().stream().filter(cell -> cell.p99Ms() > 0 && cell.watchedHours() > 0)
                .sorted(Comparator.comparingDouble(SweepCell::p99Ms)
                        .thenComparingDouble(SweepCell::falsePerHour))
                .forEach(cell -> {
                    if (front.isEmpty() || cell.falsePerHour()
                            < front.get(front.size() - 1).falsePerHour()) {
                        front.add(cell);
                    }
                });
        return front;
    }

    /** Writes {@code report.html} into its folder. */
    public Path report(final String command) {
        final Path file = folder.resolve("report.html");
        final Map<String, Object> page = new LinkedHashMap<>();
        page.put("title", "sweep " + folder.getFileName());
        page.put("answer", List.of());
        page.put("tables", List.of());
        page.put("figures", new SweepCharts(this, command).all());
        page.put("environment", List.of());
        page.put("caveats", List.of("sim cells are elections in virtual time: only the pauses that"
                + " were given disturb them.", "Needless elections are shown, and ranked, by the"
                        + " most that what was seen allows (95 %): 3 in the time watched where"
                        + " there was none."));
        HtmlReport.write(file, page);
        return file;
    }
}
