package io.quorate.benchmarks.cli;

import io.quorate.server.BadInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Takes pictures of a report's charts as PNG and SVG, by the chromium that is on the PATH. */
final class ChartImageExporter {
    private static final long TIMEOUT_SECONDS = 60;

    private ChartImageExporter() {
    }

    /**
     * Writes a PNG and an SVG of each chart, in light and dark, and returns the files.
     *
     * @throws BadInputException if there is no chromium
     */
    static List<Path> take(final Path report, final List<String> charts, final Path directory) {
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
            throw new BadInputException("no picture can be taken: " + e.getMessage()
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
            if (!browser.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || browser.exitValue() != 0) {
                throw new IOException("chromium made no picture of " + address);
            }
            return Files.readString(printed, StandardCharsets.UTF_8);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while chromium ran", e);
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
