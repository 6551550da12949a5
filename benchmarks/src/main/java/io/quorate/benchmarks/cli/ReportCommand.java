package io.quorate.benchmarks.cli;

import io.quorate.results.page.HtmlReport;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate report}: recorded runs as one HTML page. */
@Command(name = "report",
        header = "Writes recorded runs as one page of HTML that needs nothing else.",
        synopsisHeading = "%nUsage: ",
        description = """

        The page opens with its answer and one figure of what is compared. Distributions, phases,
        percentile curves and tables follow, each with its data and the command that made it.
        Several runs share the figures, and are compared with the first. Curves by heartbeat, by
        offered load and by window are also written as SVG files beside the page.
        """,
        footer = """

        Examples:
          quorate report
          quorate report results/runs/A results/runs/B --out ab.html
          quorate report --pictures pictures --figure distribution,phases""")
final class ReportCommand extends Verb {
    @Option(names = "--out", paramLabel = "FILE",
            description = "Where to write; report.html in the first run's folder unless told.")
    private Path file;

    @Option(names = "--pictures", paramLabel = "DIRECTORY",
            description = "Also takes a PNG and an SVG of each figure with the chromium on the"
            + " PATH.")
    private Path pictures;

    @Option(names = "--figure", paramLabel = "ID", split = ",",
            description = "Which figures to take a picture of, by the names of the pictures; all.")
    private List<String> wanted = List.of();

    @Parameters(arity = "0..*", paramLabel = "RUN",
            description = "Folders of runs; the latest unless told.")
    private List<Path> runs = List.of();

    @Override
    public Integer call() {
        final Path latest =
                Path.of(System.getProperty("quorate.home", ""), "results", "runs", "latest");
        final HtmlReport report = HtmlReport.of(runs.isEmpty() ? List.of(latest) : runs);
        final Path place = file == null ? report.place() : file;
        report.write(place);
        out().println(report.figures() + " figures in " + place);
        report.plots().forEach(plot ->
                out().println("picture " + plot.writeSvg(place.toAbsolutePath().getParent())));
        if (pictures != null) {
            ChartImageExporter.take(place, chosen(report.ids()), pictures)
                    .forEach(picture -> out().println("picture " + picture));
        }
        out().flush();
        return ExitCode.OK;
    }

    private List<String> chosen(final List<String> ids) {
        if (!ids.containsAll(wanted)) {
            throw new BadInputException("no figure of this report is named "
                    + String.join(" or ", wanted.stream().filter(id -> !ids.contains(id)).toList())
                    + "; there are " + String.join(", ", ids));
        }
        return wanted.isEmpty() ? ids : wanted;
    }
}
