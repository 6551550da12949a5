package io.quorate.server.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.SettingsFile;
import io.quorate.node.ProcessReport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.RedactedSettings;
import io.quorate.server.cli.Version;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.ParallelMemberQuery;
import io.quorate.server.client.ParallelMemberQuery.Said;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE report OUT}: packs what a bug report needs into a ZIP file. */
@Command(name = "report", header = "Packs what a bug report needs into a ZIP file.",
        description = """

        The file contains the output of status, explain and counters. For each member that answers,
        it also contains the version, platform, settings and newest log lines (12 KiB). It contains
        no data from the store and no secret keys, but it does contain addresses and paths. If a
        member is down, add its log by hand.
        """)
public final class BugReportCommand extends ClientVerb {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Parameters(paramLabel = "OUT", description = "The file to write, such as report.zip.")
    private Path target;

    private final Map<String, String> files = new LinkedHashMap<>();

    @Override
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        requireReplaceable();
        final ClusterStatus status = ClusterStatus.of(cluster);
        final List<Peer> members = cluster.members(0).stream()
                .filter(member -> !status.silent().contains(member.id())).toList();
        final List<Integer> shards = IntStream.range(0, cluster.shards()).boxed().toList();
        files.put("client.txt", Version.line() + "\n" + Instant.now() + "\n"
                + ProcessReport.ofThisProcess().platform() + "\n\n"
                + RedactedSettings.of(SettingsFile.read(client().file())));
        files.put("status.txt", printed(status::print));
        files.put("explain.txt", ExplainCommand.text(
                new ParallelMemberQuery<>(cluster, members, shards, QuorateClient::explain)
                        .answers(),
                shards.size()) + "\n");
        files.put("counters.txt", printed(text -> CountersCommand.tables(
                new ParallelMemberQuery<>(cluster, members, shards, QuorateClient::counters)
                        .answers(),
                shards.size()).forEach(text::print)));
        new ParallelMemberQuery<>(cluster, members, List.of(0), QuorateClient::report).answers()
                .forEach(this::add);
        write();
        out.print("wrote " + target + ": " + members.size() + " of " + cluster.members(0).size()
                + " members answered");
        out.set("file", target.toString());
        out.set("missing", status.silent());
        status.silent().forEach(id ->
                out.note("member " + id + " did not answer; add its log and its configuration by"
                + " hand"));
    }

    /**
     * Requires that the target is absent or an earlier report, so that a typo cannot overwrite a
     * member's file.
     */
    private void requireReplaceable() {
        if (Files.exists(target)) {
            try (ZipFile earlier = new ZipFile(target.toFile())) {
                if (earlier.getEntry("explain.txt") == null) {
                    throw new IOException("it is another ZIP file");
                }
            } catch (final IOException e) {
                throw new BadInputException(target + " exists and is not a report; choose another"
                        + " file name");
            }
        }
    }

    private void add(final Said<ProcessReport> said) {
        final String folder = "member-" + said.member().id() + "/";
        files.put(folder + "platform.txt", said.answer().platform() + "\n");
        files.put(folder + "settings.properties", said.answer().settings());
        files.put(folder + "log.txt", said.answer().log());
    }

    private static String printed(final Consumer<CommandOutput> verb) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text);
        verb.accept(new CommandOutput(writer, writer, false));
        return text.toString();
    }

    private void write() {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(target))) {
            for (final Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        } catch (final IOException e) {
            throw new IllegalStateException(target + " cannot be written; choose a directory that"
                    + " exists, has free space and is writable by this user", e);
        }
    }
}
