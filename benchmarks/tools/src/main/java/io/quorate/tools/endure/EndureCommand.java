package io.quorate.tools.endure;

import io.quorate.benchmarks.process.DirectoryTree;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code quorate endure}: kills processes and loses their disks for minutes, under checked writes.
 */
@Command(name = "endure",
        header = "Kills processes, replaces disks and restores old data while clients write.",
        synopsisHeading = "%nUsage: ",
        description = """

        Runs three "quorate node" processes on ports of 127.0.0.1, and injects one fault at a
        time. It kills and restarts a member, replaces its disk with an empty one (by the steps in
        docs/operate/change.md#replace-a-disk), or resets it to an older copy of its directory. The
        next fault follows when that member has caught up.

        Exits with code 0 if every member came back, no acknowledged write was lost, and no
        command was executed twice. Otherwise it prints the cause, keeps the directory with the
        members' files and logs, and exits with code 1.
        """,
        footer = """

        Examples:
          quorate endure --minutes 10
          quorate endure --strikes 3 --seed 7 --storage mapped""")
public final class EndureCommand extends Verb {
    private static final List<String> STORAGES = List.of("chronicle", "mapped");

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "10",
            description = "Injects faults for this many minutes; default: ${DEFAULT-VALUE}.")
    private int minutes;

    @Option(names = "--strikes", paramLabel = "N", defaultValue = "1000000",
            description = "Stops after N faults, even if --minutes has not passed.")
    private int strikes;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "42",
            description = "The seed for the faults and the writes; default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(names = "--storage", paramLabel = "NAME", defaultValue = "chronicle",
            description = "The storage of the members: chronicle or mapped; default: chronicle.")
    private String storage;

    @Option(names = "--election-timeout", paramLabel = "MIN..MAX", defaultValue = "3s..5s",
            description = "The members' election timeout; default: ${DEFAULT-VALUE}. Raise it if"
            + " the host is so busy that processes pause for longer than that. A killed member is"
            + " noticed at once.")
    private String electionTimeout;

    @Option(names = "--recovery", paramLabel = "SECONDS", defaultValue = "120",
            description = "The time limit for each step of a recovery; default: ${DEFAULT-VALUE}.")
    private int recoverySeconds;

    @Option(names = "--directory", paramLabel = "DIR",
            description = "An empty or new directory for the members' files; default: a temporary"
            + " directory. It is deleted after a successful run.")
    private Path directory;

    @Override
    public Integer call() throws IOException {
        require(minutes >= 1, "--minutes must be 1 or more, not " + minutes);
        require(strikes >= 1, "--strikes must be 1 or more, not " + strikes);
        require(recoverySeconds >= 1, "--recovery must be 1 or more, not " + recoverySeconds);
        require(STORAGES.contains(storage), "--storage must be chronicle or mapped, not '"
                + storage + "'");
        final Path files = files();
        say("members' files and logs: " + files + "; seed " + seed);
        final boolean isGood = new EnduranceRun(new EnduranceRun.Plan(Duration.ofMinutes(minutes),
                strikes, seed, storage, electionTimeout, Duration.ofSeconds(recoverySeconds),
                files), this::say).run();
        if (!isGood) {
            say("look at the members' files and logs in " + files);
            return ExitCode.FAILED;
        }
        DirectoryTree.remove(files);
        say("nothing was lost, nothing was executed twice, and every member came back");
        return ExitCode.OK;
    }

    private Path files() throws IOException {
        if (directory == null) {
            return Files.createTempDirectory("quorate-endure-");
        }
        final Path named = directory.toAbsolutePath().normalize();
        require(!Files.exists(named) || Files.isDirectory(named), "--directory " + directory
                + " is not a directory");
        Files.createDirectories(named);
        try (Stream<Path> found = Files.list(named)) {
            require(found.findAny().isEmpty(), "--directory " + directory
                    + " is not empty; name an empty or new directory");
        }
        return named;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new BadInputException(otherwise);
        }
    }

    private synchronized void say(final String what) {
        out().println(what);
        out().flush();
    }
}
