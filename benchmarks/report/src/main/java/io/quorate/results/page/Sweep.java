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
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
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
            throw new ResultsException(file + " is not a sweep file: its first line is not "
                    + SweepCell.HEADER + "; " + Json.REMEDY);
        }
        for (int i = 1; i < lines.size(); i++) {
            try {
                final SweepCell cell = SweepCell.parse(lines.get(i));
                cells.put(cell.key(), cell);
            } catch (final IllegalArgumentException e) {
                throw new ResultsException(file + ": line " + (i + 1) + " is not a valid cell; "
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
                            < front.getLast().falsePerHour()) {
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
                : Stream.of(byMedian.get(0), byMedian.getLast()).distinct()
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
        page.put("caveats", List.of("Cells marked sim are elections in virtual time, disturbed only"
                + " by the pauses that were given as input.",
                "Needless elections are shown and ranked by their 95 % upper bound. If there were"
                        + " none, that bound is 3 in the observed time."));
        HtmlReport.write(file, page);
        return file;
    }

    /** The figures of a sweep: heat maps of heartbeat by timeout, and the Pareto front. */
    static final class SweepCharts {
        private final Sweep sweep;
        private final String command;

        SweepCharts(final Sweep sweep, final String command) {
            this.sweep = sweep;
            this.command = command;
        }

        List<ReportChart> all() {
            final List<ReportChart> figures = new ArrayList<>();
            final List<String> names = new ArrayList<>();
            for (final Sweep group : sweep.groups()) {
                final SweepCell first = group.cells().get(0);
                final String name = ifVarying(first, cell -> load(cell.rate()))
                        + ifVarying(first, cell -> cell.nodes() + "-nodes");
                names.add(name);
                final long same = names.stream().filter(name::equals).count();   // other conditions
                final String suffix = same == 1 ? name : name + "-" + same;
                figures.addAll(maps(first.kind() + suffix, group.cells()));
                if (!group.front().isEmpty()) {
                    figures.add(pareto("pareto" + suffix, first.kind() + suffix, group));
                }
            }
            return figures;
        }

        /** Returns a part of a chart's name; empty if it would be the same for all cells. */
        private String ifVarying(final SweepCell cell, final Function<SweepCell, String> part) {
            return sweep.cells().stream().map(part).distinct().count() > 1 ? "-" + part.apply(cell)
                    : "";
        }

        private static String load(final int rate) {
            return rate == 0 ? "idle" : "loaded-" + rate;
        }

        private List<ReportChart> maps(final String mode, final List<SweepCell> cells) {
            return Stream.of(
                    map(mode + "-p50", mode + ": median election, ms", "ms", cells,
                            cell -> cell.times().p50().estimate()),
                    map(mode + "-p99", mode + ": p99 of elections, ms", "ms", cells,
                            SweepCell::p99Ms),
                    map(mode + "-false", mode + ": needless elections per hour (95 % upper bound)",
                            "/h", cells, SweepCell::falsePerHour))
                    .filter(map -> !((List<?>) map.data().get("cells")).isEmpty()).toList();
        }

        private ReportChart map(final String id, final String title, final String unit,
                final List<SweepCell> cells, final ToDoubleFunction<SweepCell> value) {
            final List<String> xs = cells.stream().sorted(Comparator
                    .comparingInt(SweepCell::heartbeatMs)
                    .thenComparingInt(cell -> cell.checks().intervalMs()))
                    .map(SweepCharts::column).distinct().toList();
            final List<String> ys = cells.stream().sorted(Comparator
                    .comparingInt(SweepCell::timeoutMinMs)
                    .thenComparingInt(SweepCell::timeoutMaxMs))
                    .map(SweepCharts::range).distinct().toList();
            final List<double[]> points = new ArrayList<>();
            for (final SweepCell cell : cells) {
                final double at = value.applyAsDouble(cell);
                if (Double.isFinite(at)) {
                    points.add(new double[] {xs.indexOf(column(cell)), ys.indexOf(range(cell)),
                        ReportLabels.round(at)});
                }
            }
            return new ReportChart(id, "heat", title,
                    "An empty cell was dropped, or has too few samples for this figure."
                            + legend(cells), command,
                    Map.of("x", "heartbeat ms", "y", "election timeout ms", "xs", xs, "ys", ys,
                            "cells", points, "unit", unit));
        }

        private static String range(final SweepCell cell) {
            return cell.timeoutMinMs() + ".." + cell.timeoutMaxMs();
        }

        private static String column(final SweepCell cell) {
            return cell.heartbeatMs() + checks(cell);
        }

        private static String checks(final SweepCell cell) {
            return cell.checks().isOn() ? ", " + cell.checks() : "";
        }

        private static String legend(final List<SweepCell> cells) {
            return cells.stream().anyMatch(cell -> cell.checks().isOn())
                    ? " Checks are given as interval/timeout/retries." : "";
        }

        private ReportChart pareto(final String id, final String name, final Sweep some) {
            return new ReportChart(id, "scatter",
                    name + ": p99 election time against needless elections",
                    "The line joins the cells that no other cell beats on both axes. Labels show"
                            + " heartbeat and timeout." + legend(some.cells()),
                    command, Map.of("x", "p99 ms", "y", "needless elections / h, at most",
                            "points", points(some.cells()), "front", points(some.front())));
        }

        /** Cells with equal figures become one point that names them all. */
        private static List<List<Object>> points(final List<SweepCell> cells) {
            final Map<List<Double>, String> labels = new LinkedHashMap<>();
            for (final SweepCell cell : cells) {
                if (cell.p99Ms() > 0 && cell.watchedHours() > 0) {
                    labels.merge(List.of(ReportLabels.round(cell.p99Ms()),
                            ReportLabels.round(cell.falsePerHour())),
                            cell.heartbeatMs() + " / " + range(cell) + checks(cell),
                            (one, other) -> one + "; " + other);
                }
            }
            return labels.entrySet().stream().map(point -> List.<Object>of(point.getKey().get(0),
                    point.getKey().get(1), point.getValue())).toList();
        }
    }
}
