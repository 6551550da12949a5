package io.quorate.results.page;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.run.RecordedRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes one page of HTML that holds everything about some runs and needs nothing else: figures
 * with their data and the command that made each, the verdicts, the environment. It opens from a
 * file, without a network. The chart library comes from its own artifact when a page is written.
 */
public final class HtmlReport {
    private static final String CHARTS = "/META-INF/resources/webjars/echarts/";

    private final List<RecordedRun> runs;

    private HtmlReport(final List<RecordedRun> runs) {
        this.runs = runs;
    }

    /**
     * Creates a report on the finished runs in {@code folders}, in order. The first run is the
     * baseline.
     *
     * @throws ResultsException if a folder holds no complete run
     */
    public static HtmlReport of(final List<Path> folders) {
        return new HtmlReport(folders.stream().map(RecordedRun::open).toList());
    }

    /** Returns the report's default path: {@code report.html} in the first run's folder. */
    public Path place() {
        return runs.get(0).path().resolve("report.html");
    }

    /** Returns the number of figures in the report. */
    public int figures() {
        return data().size();
    }

    /** Returns the HTML anchors of the report's figures. */
    public List<String> ids() {
        return data().stream().map(ReportChart::id).toList();
    }

    /** Returns the figures that can be drawn without a browser. */
    public List<Plot> plots() {
        return new RunPlotBuilder(runs).all();
    }

    private List<ReportChart> data() {
        final List<ReportChart> figures = new ArrayList<>(new ReportOverview(runs).charts());
        plots().forEach(plot -> figures.add(ReportChart.of(plot, ReportLabels.commands(runs))));
        figures.addAll(new HeadlineCharts(runs).all());
        figures.addAll(new TrialCharts(runs).all());
        figures.addAll(new ThroughputAndLatencyCharts(runs).all());
        return figures;
    }

    /**
     * Writes the report to {@code file}. Replaces an older report there, which can be made again
     * from its data.
     */
    public void write(final Path file) {
        final Map<String, Object> page = new LinkedHashMap<>();
        page.put("title", runs.size() == 1 ? runs.get(0).info().name()
                : String.join(" / ", runs.stream().map(run -> run.info().name()).toList()));
        page.put("answer", new ReportOverview(runs).answer());
        page.put("tables", ReportTextSections.tables(runs));
        page.put("figures", data());
        page.put("environment", runs.stream().map(ReportTextSections::environment).toList());
        page.put("caveats", ReportTextSections.caveats(runs));
        write(file, page);
    }

    static void write(final Path file, final Map<String, Object> page) {
        final String html = resource("/io/quorate/results/report.html")
                .replace("/*STYLE*/", resource("/io/quorate/results/report.css"))
                .replace("/*CHARTS*/", charts())
                .replace("/*SCRIPT*/", resource("/io/quorate/results/report.js"))
                .replace("/*DATA*/", Json.text(page).replace("<", "\\u003c"));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
        } catch (final IOException e) {
            throw new ResultsException("cannot make the folder of " + file + ": " + Json.reason(e),
                    e);
        }
        AtomicFileWriter.replace(file, html);
    }

    /** Returns the unmodified source of the chart library. */
    private static String charts() {
        return resource(CHARTS + version() + "/echarts.min.js");
    }

    private static String version() {
        return resource("/io/quorate/results/echarts.version").strip();
    }

    private static String resource(final String path) {
        try (InputStream in = HtmlReport.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException(path + " is not on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + path, e);
        }
    }
}
