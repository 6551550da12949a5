package io.quorate.results.run;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.host.Environment;
import io.quorate.results.host.HostNoiseSnapshot;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The folder that a run under way writes; {@link RecordedRun} reads it when it is finished.
 * <pre>
 * results/runs/20261122T221530Z_quick_3f2c1ab-dirty_vm2/
 *   INCOMPLETE      until finish(): the mark of a run that was interrupted
 *   run.json        what was run                      env.json, env.txt   where
 *   jmh/00.json     JMH's own output, untouched       parts/              what forked JVMs write
 *   trials.csv      one row per election or failover  hist/               latency histograms
 *   noise.csv       what disturbed each iteration           jmh.json   all of jmh/ in one
 *   SHA256SUMS      of all of it, made by finish()
 * results/runs/latest   the name of the run that finished last
 * </pre>
 * Nothing that exists is ever written over. Used by one thread of one JVM; forked JVMs write
 * through {@link RunPart}.
 */
public final class RunFolder {
    /** System property that tells a forked JVM which folder it belongs to. */
    public static final String PROPERTY = "quorate.run";

    /** The file with all that JMH has printed. */
    public static final String LOG = "jmh.log";

    static final String INCOMPLETE = "INCOMPLETE";
    /** The copy of a run's plan. Such a run keeps its parts, for the run of the edited plan. */
    public static final String PLAN = "plan.toml";
    static final String SO_FAR = "so-far";
    static final String LATEST = "latest";

    private static final DateTimeFormatter FOLDER_TIME = DateTimeFormatter
            .ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path path;
    private final RunInfo info;
    private final HostNoiseSnapshot noiseAtStart;
    private boolean isSealed;

    private RunFolder(final Path path, final RunInfo info, final HostNoiseSnapshot noiseAtStart) {
        this.path = path;
        this.info = info;
        this.noiseAtStart = noiseAtStart;
    }

    /**
     * Makes a new folder under {@code results/runs}.
     *
     * @param results     the directory {@code results}; made if it does not exist.
     * @param environment where the run takes place, captured before it starts.
     */
    public static RunFolder create(
            final Path results, final RunPlan plan, final Environment environment) {
        return create(results, plan, environment, Git.ofThisBuild(), Instant.now());
    }

    /** Creates the folder for a run of the build {@code git}, rather than the running one. */
    public static RunFolder create(final Path results, final RunPlan plan,
            final Environment environment, final Git git) {
        return create(results, plan, environment, git, Instant.now());
    }

    static RunFolder create(
            final Path results,
            final RunPlan plan,
            final Environment environment,
            final Git git,
            final Instant now) {
        final String host = environment.fact("host", "name");
        final String name = String.join("_",
                FOLDER_TIME.format(now), plan.name(), git.label(), brief(host));
        try {
            final Path path = makeNew(Files.createDirectories(results.resolve("runs")), name);
            Files.writeString(path.resolve(INCOMPLETE),
                    "This run has not finished. It is kept for inspection, and is never"
                            + " compared.\n");
            Files.createDirectory(path.resolve("jmh"));
            final RunInfo info = RunInfo.started(plan, utc(now), host, git);
            info.write(path);
            environment.write(path);
            return new RunFolder(path, info, HostNoiseSnapshot.now());
        } catch (final IOException e) {
            throw new ResultsException(
                    "cannot create the run folder " + name + " in " + results + ": "
                            + Json.reason(e), e);
        }
    }

    /** Reopens the folder of an earlier run; its noise is measured from now on. */
    static RunFolder reopened(final Path path, final RunInfo info) {
        return new RunFolder(path, info, HostNoiseSnapshot.now());
    }

    private static String utc(final Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns the host name up to its first dot, in characters that any file system accepts. */
    private static String brief(final String host) {
        return host.replaceFirst("\\..*", "").replaceAll("[^A-Za-z0-9-]", "-");
    }

    private static Path makeNew(final Path runs, final String name) throws IOException {
        for (int i = 1;; i++) {
            try {
                return Files.createDirectory(runs.resolve(i == 1 ? name : name + "-" + i));
            } catch (final FileAlreadyExistsException e) {
                if (i == 1000) {
                    throw e;
                }
            }
        }
    }

    /** Records the facts of the user's hosts on which the members run, and returns this folder. */
    public RunFolder addHosts(final List<Environment> hosts) {
        if (!hosts.isEmpty()) {
            Environment.read(path).withHosts(hosts).write(path);
        }
        return this;
    }

    public Path path() {
        return path;
    }

    /**
     * Returns the arguments that a forked JVM needs so that its {@link RunPart} finds this folder.
     */
    public List<String> jvmArgs() {
        return List.of("-D" + PROPERTY + "=" + path.toAbsolutePath());
    }

    /** Returns the command line that started the run. */
    public List<String> commandLine() {
        return info.commandLine();
    }

    /** Whether nothing was measured yet: no fork has written anything. */
    public boolean isEmpty() {
        try {
            for (final Path file : ForkOutputMerger.children(path.resolve("jmh"))) {
                if (Files.size(file) > 0) {
                    return false;
                }
            }
            return ForkOutputMerger.children(path.resolve(RunPart.PARTS)).isEmpty()
                    && !PendingFork.hasLeftParts(path);
        } catch (final IOException e) {
            return false;                    // unreadable: better not deleted
        }
    }

    /** Deletes a folder in which nothing was measured; any other stays. */
    public void discardIfEmpty() {
        if (isEmpty() && Files.exists(path.resolve(INCOMPLETE))) {
            ForkOutputMerger.deleteTree(path);
        }
    }

    /** The result file of the fork with that number, from 1. */
    public Path jmhFile(final int number) {
        return jmhFile(path, number);
    }

    static Path jmhFile(final Path run, final int number) {
        return run.resolve("jmh").resolve(String.format(Locale.ROOT, "%02d.json", number - 1));
    }

    /** The first {@link #jmhFile} that does not exist. */
    public Path nextJmhFile() {
        return IntStream.iterate(1, i -> i + 1).mapToObj(this::jmhFile).filter(Files::notExists)
                .findFirst().orElseThrow();
    }

    /** Returns what the forks have observed so far. Call it while none is running. */
    public RecordedRun soFar() {
        try {
            new ForkOutputMerger(path).merge();
        } catch (final IOException e) {
            throw unfinished(Json.reason(e), e);
        }
        return new RecordedRun(path, info, Environment.read(path), SeriesReader.read(path));
    }

    /**
     * Performs the steps of {@link #finish} that write to the disk. Seal all related runs before
     * finishing any, so that a full disk leaves all of them resumable.
     */
    public void seal() {
        try {
            new ForkOutputMerger(path).merge();
            ForkOutputMerger.deleteTree(path.resolve(SO_FAR));
            MergedJmhJson.write(path);
            info.finished(utc(Instant.now()), HostNoiseSnapshot.now().since(noiseAtStart))
                    .write(path);
            Checksums.write(path);
            isSealed = true;
        } catch (final IOException e) {
            throw unfinished(Json.reason(e), e);
        } catch (final ResultsException e) {
            throw unfinished(e.getMessage(), e);
        }
    }

    /**
     * Ends the run: merges what the forked JVMs wrote, writes the checksums, and only then deletes
     * the INCOMPLETE file and the parts. If this fails, as on a full disk, the folder stays
     * INCOMPLETE with all its parts, and may be finished later.
     *
     * @throws ResultsException naming the folder, the file, what is wrong and what to do
     */
    public void finish() {
        if (!isSealed) {
            seal();
        }
        try {
            AtomicFileWriter.replace(path.resolveSibling(LATEST), path.getFileName() + "\n");
            Files.delete(path.resolve(INCOMPLETE));
        } catch (final IOException e) {
            throw unfinished(Json.reason(e), e);
        } catch (final ResultsException e) {
            throw unfinished(e.getMessage(), e);
        }
        new ForkOutputMerger(path).clear();
    }

    private ResultsException unfinished(final String reason, final Exception cause) {
        return new ResultsException(
                "cannot finish the run in " + path + ", so it stays INCOMPLETE: " + reason, cause);
    }
}
