package io.quorate.server;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Does what members and clients do after their start, so that the JVM can record the classes for an
 * archive; {@code lib/class-archive} runs it. Three members on free loopback ports elect a leader,
 * answer the usual verbs by TCP and by Aeron, and stop.
 */
public final class ClassArchiveTrainingRun {
    private static final int MEMBERS = 3;
    /** The first verb waits for the members to start, perhaps on a busy host. */
    private static final String TIMEOUT = "5m";
    private static final List<String> VERBS =
            List.of("put key value", "get key", "list", "status", "status --json", "members");

    private ClassArchiveTrainingRun() {
    }

    /**
     * Runs the training in the empty directory that the only argument names; the caller removes it.
     */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final List<String> files = writeFiles(Path.of(arguments[0]));
        final Path byAeron = Files.writeString(Path.of(arguments[0], "aeron.properties"),
                Files.readString(Path.of(files.get(0))) + "transport.client = aeron-udp\n");
        final CompletableFuture<Boolean> outcome = CompletableFuture.supplyAsync(
                () -> areAllAnswered(files.get(0)) && areAllAnswered(byAeron.toString()));
        final List<Thread> members = files.stream().map(file -> new Thread(() -> {
            run("node", file);
            outcome.complete(false);             // if it has ended before the verbs
        })).toList();
        members.forEach(Thread::start);
        final boolean isDone = outcome.join();
        for (final Thread member : members) {
            member.interrupt();
            member.join();
        }
        System.exit(isDone ? ExitCode.OK : ExitCode.FAILED);
    }

    private static boolean areAllAnswered(final String file) {
        return VERBS.stream().allMatch(verb -> run(Stream.concat(
                Stream.of("client", file, "--timeout", TIMEOUT), Stream.of(verb.split(" ")))
                .toArray(String[]::new)) == ExitCode.OK);
    }

    private static int run(final String... words) {
        return Main.run(new PrintWriter(Writer.nullWriter()),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8), words);
    }

    private static List<String> writeFiles(final Path directory) throws IOException {
        final StringBuilder common = new StringBuilder("bootstrap = true\nsegment = 4MiB\n");
        common.append("cluster.id = " + ProcessHandle.current().pid() + "\n");
        common.append("transport.tcp.port-offset = 1000\n");
        final List<Integer> ports = FreePorts.find(MEMBERS);
        for (int id = 1; id <= MEMBERS; id++) {
            common.append("member." + id + " = localhost:" + ports.get(id - 1) + "\n");
        }
        final List<String> files = new ArrayList<>();
        for (int id = 1; id <= MEMBERS; id++) {
            final Path member = directory.resolve("member-" + id);
            files.add(Files.writeString(Path.of(member + ".properties"),
                    common + "member.id = " + id + "\ndirectory = \"" + member + "\"\n")
                    .toString());
        }
        return files;
    }
}
