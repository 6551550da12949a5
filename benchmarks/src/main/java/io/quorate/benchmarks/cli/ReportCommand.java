package io.quorate.benchmarks.cli;

import io.quorate.results.page.HtmlReport;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate report}: recorded runs as one HTML page. */
@Command(name = "report",
        header = "Writes a report of recorded runs as one self-contained HTML page.",
        synopsisHeading = "%nUsage: ",
        description = """

        The page starts with the conclusion and one chart of the comparison. Distributions,
        phases, percentile curves and tables follow, each with its data and the command that
        produced it. If you name several runs, they appear in the same charts and are compared
        with the first. Curves by heartbeat, offered load and window are also written as SVG files
        next to the page.
        """,
        footer = """

        Examples:
          quorate report
          quorate report results/runs/A results/runs/B --out ab.html
          quorate report --pictures pictures --figure distribution,phases""")
final class ReportCommand extends Verb {
    private static final long BROWSER_SECONDS = 60;

    @Option(names = "--out", paramLabel = "FILE",
            description = "The file to write; default: report.html in the first run's folder.")
    private Path file;

    @Option(names = "--pictures", paramLabel = "DIRECTORY",
            description = "Also saves each figure as PNG and SVG in this directory. Needs chromium"
            + " on the PATH.")
    private Path pictures;

    @Option(names = "--figure", paramLabel = "ID", split = ",",
            description = "The figures that --pictures saves, named as their files are but without"
            + " -light or -dark and the extension; default: all.")
    private List<String> wanted = List.of();

    @Parameters(arity = "0..*", paramLabel = "RUN",
            description = "Folders of recorded runs; default: the latest run.")
    private List<Path> runs = List.of();

    @Override
    public Integer call() {
        if (pictures == null) {
            IgnoredOptions.note(spec, "without --pictures DIRECTORY", "--figure");
        }
        final Path latest =
                Path.of(System.getProperty("quorate.home", ""), "results", "runs", "latest");
        final HtmlReport report = HtmlReport.of(runs.isEmpty() ? List.of(latest) : runs);
        final Path place = file == null ? report.place() : file;
        report.write(place);
        out().println(report.figures() + " figures in " + place);
        report.plots().forEach(plot ->
                out().println("picture " + plot.writeSvg(place.toAbsolutePath().getParent())));
        if (pictures != null) {
            exportImages(place, chosen(report.ids()), pictures)
                    .forEach(picture -> out().println("picture " + picture));
        }
        out().flush();
        return ExitCode.OK;
    }

    private List<String> chosen(final List<String> ids) {
        if (!ids.containsAll(wanted)) {
            throw new BadInputException("no figure of this report is named "
                    + String.join(" or ", wanted.stream().filter(id -> !ids.contains(id)).toList())
                    + "; its figures are " + String.join(", ", ids));
        }
        return wanted.isEmpty() ? ids : wanted;
    }

    /**
     * Writes a PNG and an SVG of each chart, in light and dark, and returns the files.
     *
     * @throws BadInputException if there is no chromium
     */
    private static List<Path> exportImages(final Path report, final List<String> charts,
            final Path directory) {
        final List<Path> pictures = new ArrayList<>();
        try {
            Files.createDirectories(directory);
            final Path profile = Files.createTempDirectory("quorate-chromium");
            for (final String chart : charts) {
                for (final String theme : List.of("light", "dark")) {
                    final String address = report.toUri() + "#" + theme + "&only=" + chart;
                    final Path png = directory.resolve(chart + "-" + theme + ".png");
                    browse(address, profile, "--screenshot=" + png.toAbsolutePath());
                    final Path svg = directory.resolve(chart + "-" + theme + ".svg");
                    Files.writeString(svg, svg(browse(address, profile, "--dump-dom"), chart));
                    pictures.addAll(List.of(png, svg));
                }
            }
            return pictures;
        } catch (final IOException e) {
            throw new BadInputException("cannot save the pictures: " + e.getMessage()
                    + "; install chromium, or open " + report, e);
        }
    }

    /** Runs chromium, and returns its output. */
    private static String browse(final String address, final Path profile, final String task)
            throws IOException {
        final Path printed = profile.resolveSibling(profile.getFileName() + ".html");
        final List<String> command = new ArrayList<>(List.of("chromium", "--headless",
                "--disable-gpu", "--disable-dev-shm-usage", "--disable-background-networking",
                "--disable-component-update", "--disable-sync", "--no-first-run",
                "--hide-scrollbars", "--force-device-scale-factor=2", "--window-size=1000,560",
                "--user-data-dir=" + profile, task, address));
        if (System.getProperty("user.name").equals("root")) {
            command.add(1, "--no-sandbox");          // without it, root can't start a browser
        }
        final Process browser = new ProcessBuilder(command).redirectOutput(printed.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try {
            if (!browser.waitFor(BROWSER_SECONDS, TimeUnit.SECONDS) || browser.exitValue() != 0) {
                throw new IOException("chromium could not render " + address);
            }
            return Files.readString(printed, StandardCharsets.UTF_8);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running chromium", e);
        } finally {
            browser.destroy();
            Files.deleteIfExists(printed);
        }
    }

    /** Extracts a chart from an HTML page as a standalone SVG document. */
    static String svg(final String page, final String chart) throws IOException {
        final int section = page.indexOf("id=\"" + chart + "\"");
        final int begin = page.indexOf("<svg", Math.max(0, section));
        final int end = page.indexOf("</svg>", Math.max(0, begin));
        if (section < 0 || begin < 0 || end < 0) {
            throw new IOException("the page has no drawing of " + chart);
        }
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                + page.substring(begin, end).replace("&nbsp;", "&#160;") + "</svg>\n";
    }
}
