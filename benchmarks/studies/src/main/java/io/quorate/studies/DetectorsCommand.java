package io.quorate.studies;

import io.quorate.benchmarks.detect.ComparedDetector;
import io.quorate.benchmarks.detect.DisturbanceKind;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** {@code quorate detectors}: how soon each detector is right, and how often wrong. */
@Command(name = "detectors",
        header = "Compares failure detectors: detection time against false suspicions.",
        synopsisHeading = "%nUsage: ",
        description = """

        Each detector watches the same leader under the same delay, jitter, loss and pauses, both
        while the leader is alive and after it crashes. This runs in virtual time, so simulated days
        take seconds.
        """,
        footer = """

        Examples:
          quorate detectors                                    24 hours and 300 crashes per cell
          quorate detectors --elections                        ranked against random elections
          quorate detectors --hours 240 --markdown FILE.md     ten days, also as a Markdown page""")
final class DetectorsCommand extends Verb {
    @Option(names = "--hours", paramLabel = "H", defaultValue = "24",
            description = "Virtual hours for which each live leader is watched. Default: 24.")
    private int hours;

    @Option(names = "--deaths", paramLabel = "N", defaultValue = "300",
            description = "Leader crashes for each detector and network condition. Default: 300.")
    private int deaths;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "42",
            description = "The seed of all random choices. Default: 42.")
    private long seed;

    @Option(names = "--markdown", paramLabel = "FILE",
            description = "Also writes the results to this file, as Markdown.")
    private Path markdown;

    @Option(names = "--elections",
            description = "Compares the modes ranked and random of the setting election instead,"
            + " on whole clusters. The defaults are then 4 hours and 2000 deaths.")
    private boolean comparesElections;

    @Override
    public Integer call() throws IOException {
        if (hours < 1 || deaths < 1) {
            throw new BadInputException("--hours and --deaths must be 1 or more");
        }
        if (comparesElections) {
            compareElections();
            return ExitCode.OK;
        }
        final DetectorComparisonTables tables = new DetectorComparisonTables();
        for (final ComparedDetector contender : ComparedDetector.ALL) {
            out().println("watching: " + contender.label());
            out().flush();
            for (final DisturbanceKind weather : DisturbanceKind.values()) {
                tables.add(DetectorTradeOff.measure(contender, weather, hours, deaths, seed));
            }
        }
        out().println();
        out().println(tables.detection());
        out().println(tables.falseSuspicions());
        if (markdown != null) {
            Files.writeString(markdown, tables.page("./quorate detectors --hours " + hours
                    + " --deaths " + deaths + " --seed " + seed));
            out().println("written: " + markdown);
        }
        out().flush();
        return ExitCode.OK;
    }

    private void compareElections() {
        if (markdown != null) {
            throw new BadInputException("--markdown cannot be used with --elections; leave it out");
        }
        final ParseResult typed = spec.commandLine().getParseResult();
        final ElectionModeComparison modes = new ElectionModeComparison(
                typed.matchedOptionValue("--deaths", 2000), typed.matchedOptionValue("--hours", 4),
                seed, line -> {
                    out().println(line);
                    out().flush();
                });
        out().println("""

                Milliseconds from a leader's silent crash until the next leader is heard, with a
                heartbeat of 50 ms and timeouts of 500..1000 ms. A lost message is not repeated.

                """ + modes.speed() + """

                Needless elections of three members in one rack, by the shortest timeout in ms. Each
                member pauses about once in 20 s, for 50 ms to 2 s. A second row of ranked has the
                timeout at which it needs no more elections than random.

                """ + modes.price());
        out().flush();
    }
}
