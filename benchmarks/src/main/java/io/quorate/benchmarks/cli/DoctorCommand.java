package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.doctor.HostReport;
import io.quorate.results.TextTable;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.ObjectMapper;

/** {@code quorate doctor}: examines this host. */
@Command(name = "doctor",
        header = "Checks this host for problems that disturb members and measurements.",
        synopsisHeading = "%nUsage: ",
        description = """

        Measures for a minute how late threads wake up, both on their own and while three members
        commit at full speed, and how long a disk sync takes. Also checks the cores, CPU governor,
        steal time, resource pressure, /dev/shm, socket buffers and the JVM, and says what to fix.
        To choose a heartbeat and election timeout, use quorate tune.
        """)
final class DoctorCommand extends Verb {
    @Option(names = "--dir", paramLabel = "DIR", defaultValue = ".",
            description = "A directory on the disk to check; default: the current directory.")
    private Path directory;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "60",
            description = "How many seconds to measure, 1 to 600; default: 60.")
    private int seconds;

    @Option(names = "--json", description = "Prints JSON instead of a table.")
    private boolean isJson;

    @Override
    public Integer call() throws IOException {
        if (seconds < 1 || seconds > 600) {
            throw new BadInputException("--seconds must be 1 to 600, not " + seconds);
        }
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new BadInputException("--dir " + directory + " is not a writable directory");
        }
        final long durationNs = TimeUnit.SECONDS.toNanos(seconds);
        final HostReport report = HostReport.of(directory, durationNs, line -> {
            if (!isJson) {
                out().println(line);
                out().flush();
            }
        });
        if (isJson) {
            out().println(new ObjectMapper().writerWithDefaultPrettyPrinter()
                    .writeValueAsString(report));
        } else {
            tell(report);
        }
        out().flush();
        return ExitCode.OK;
    }

    private void tell(final HostReport report) {
        final TextTable table = new TextTable().left("what").right("here").left("advice");
        report.findings().forEach(finding ->
                table.row(finding.what(), finding.value(), finding.advice()));
        out().println();
        out().println(table);
        out().println("To choose a heartbeat and election timeout for this host, run"
                + " ./quorate tune");
    }
}
