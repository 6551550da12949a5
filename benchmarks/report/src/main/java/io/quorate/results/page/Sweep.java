package io.quorate.results.page;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.election.SweepCell;
import io.quorate.results.run.RunJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A grid of settings under way or finished: {@code cells.csv} in a folder of its own, a line for
 * each cell as soon as it is known, so that an interrupted sweep goes on where it was.
 */
public final class Sweep {
    public static final String FILE = "cells.csv";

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

    /** Adds the columns that an earlier version did not write, with empty values. */
    private static String withAllColumns(final String lines) {
        final String header = lines.lines().findFirst().orElse("");
        if (!SweepCell.HEADER.startsWith(header + ",")
                || header.split(",", -1).length < SweepCell.COLUMNS_MIN) {
            return lines;
        }
        final String empty = SweepCell.HEADER.substring(header.length()).replaceAll("[^,]", "");
        return lines.lines().skip(1).map(line -> line + empty + "\n")
                .collect(Collectors.joining("", SweepCell.HEADER + "\n", ""));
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

    /** Keeps a sentence that limits some cell, for as long as the cells are kept. */
    public void addNote(final String note) {
        new RunJournal(List.of(), RunJournal.read(folder).code(),
                Stream.concat(notes().stream(), Stream.of(note)).distinct().toList(),
                List.of()).write(folder);
    }

    /** Records the checksum of the running code, and adds a note if there are cells of another. */
    public void continueWith(final String code) {
        if (cells.isEmpty()) {
            new RunJournal(List.of(), code, notes(), List.of()).write(folder);
        } else if (!code.equals(RunJournal.read(folder).code())) {
            addNote("cells were kept from another build or JDK; delete the folder "
                    + folder.getFileName() + " to measure all with one");
        }
    }

    /** Returns the sentences that were given to {@link #addNote}. */
    public List<String> notes() {
        return RunJournal.read(folder).notes();
    }

    /** Returns a view with only these cells, in this order. */
    public Sweep only(final Collection<SweepCell> chosen) {
        final Sweep some = new Sweep(folder);
        chosen.forEach(cell -> some.cells.put(cell.key(), cell));
        return some;
    }

    /** Returns a view of each group of cells that compete: same cluster, load and conditions. */
    List<Sweep> groups() {
        return cells.values().stream().collect(Collectors.groupingBy(
                cell -> cell.mode() + "," + cell.nodes(), LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(this::only).toList();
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

    /** Names the cells with the shortest and the longest median election, and what each costs. */
    private List<String> answer() {
        final List<SweepCell> byMedian = cells.values().stream()
                .filter(cell -> cell.times().p50().estimate() > 0)
                .sorted(Comparator.comparingDouble(cell -> cell.times().p50().estimate())).toList();
        return byMedian.isEmpty() ? List.of()
                : Stream.of(byMedian.get(0), byMedian.get(byMedian.size() - 1)).distinct()
                        .map(SweepCell::sentence).toList();
    }

    /** Writes {@code report.html} into its folder. */
    public Path report(final String command) {
        final Path file = folder.resolve("report.html");
        final Map<String, Object> page = new LinkedHashMap<>();
        page.put("title", "sweep " + folder.getFileName());
        page.put("answer", Stream.concat(answer().stream(),
                notes().stream().map(note -> "Note: " + note + ".")).toList());
        page.put("tables", List.of(Map.of("title", "Elections", "text", SweepTable.of(this),
                "command", command)));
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
