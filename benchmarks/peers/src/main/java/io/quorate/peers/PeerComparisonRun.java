package io.quorate.peers;

import io.quorate.benchmarks.cli.AbbaOrder;
import io.quorate.benchmarks.cli.JmhLauncher;
import io.quorate.benchmarks.cli.ProgressLine;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.peers.quorate.QuorateVariant;
import io.quorate.results.Git;
import io.quorate.results.InterruptedRun;
import io.quorate.results.NetworkSetup;
import io.quorate.results.PendingFork;
import io.quorate.results.RunFolder;
import io.quorate.results.RunPlan;
import io.quorate.server.BadInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A comparison under way, and its folder in {@code results/runs}. Peers take turns in
 * {@link AbbaOrder}.
 */
final class PeerComparisonRun implements AutoCloseable {
    private static final String VERSIONS = "/io/quorate/peers/versions.properties";
    private static final String NAME = "peers";
    private static final String FORKS = "forks";         // what each fork told that ended well
    private static final String RELEASE = "release";
    private static final long SEED = 42;

    private final PeerComparisonPlan side;
    private final RunRecorder recording;
    private final RunFolder folder;

    private PeerComparisonRun(final PeerComparisonPlan side, final RunRecorder recording) {
        this.side = side;
        this.recording = recording;
        folder = recording.folder();
    }

    /** Begins a run, and its folder. */
    static PeerComparisonRun begin(final List<String> commandLine, final PeerComparisonPlan side) {
        return new PeerComparisonRun(side, new RunRecorder(RunRecorder.newFolder(
                new RunPlan(NAME, commandLine, settings(side), SEED, JmhLauncher.flags()),
                VERSIONS, Map.of())));
    }

    /**
     * Resumes the newest unfinished run of that command line; successful forks are not run again.
     */
    static PeerComparisonRun resume(final List<String> commandLine, final PeerComparisonPlan side) {
        final InterruptedRun run = RunRecorder.interrupted(NAME, commandLine, Git.ofThisBuild());
        final String release = run.settings().get(RELEASE);
        if (!Objects.equals(release, settings(side).get(RELEASE))) {
            throw new BadInputException(run.path() + " began with the release " + release
                    + "; set QUORATE_LAST_RELEASE as it was, or run without --resume");
        }
        return new PeerComparisonRun(side,
                new RunRecorder(run.resume(newest(run.path().resolve(FORKS)))));
    }

    /** The latest modification time of the files in a directory; the epoch if there are none. */
    private static Instant newest(final Path directory) {
        if (!Files.exists(directory)) {
            return Instant.EPOCH;
        }
        try (Stream<Path> files = Files.list(directory)) {
            Instant newest = Instant.EPOCH;
            for (final Path file : files.toList()) {
                final Instant written = Files.getLastModifiedTime(file).toInstant();
                newest = written.isAfter(newest) ? written : newest;
            }
            return newest;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot look into " + directory, e);
        }
    }

    private static Map<String, String> settings(final PeerComparisonPlan side) {
        final Map<String, String> settings = new TreeMap<>(NetworkSetup.settings(side.able()
                .stream().map(kind -> new NetworkSetup(side.plan().links(kind),
                        kind + "=" + kind.driverThreading(side.plan().durability()))).toList()));
        settings.putAll(Map.of("durability", side.plan().durability().label(),
                "nodes", Integer.toString(Peer.NODES),
                "peers", side.able().stream().map(PeerKind::label)
                        .collect(Collectors.joining(",")),
                "forks", Integer.toString(side.forks())));
        if (side.able().contains(PeerKind.of(QuorateVariant.RELEASED))) {
            settings.put(RELEASE, QuorateVariant.release());
        }
        return settings;
    }

    Path path() {
        return folder.path();
    }

    /** Runs all forks; returns the results of each system's forks, in order. */
    Map<PeerKind, List<ForkResult>> measure() {
        final Map<PeerKind, List<ForkResult>> results = new TreeMap<>();
        side.kinds().forEach(kind -> results.put(kind, new ArrayList<>()));
        final ForkLauncher forks = new ForkLauncher(folder.jvmArgs(), side.external());
        final ProgressLine progress = ProgressLine.of(side.able().size() * side.forks() - ended());
        final SplittableRandom seeds = new SplittableRandom(SEED);
        final AbbaOrder order = new AbbaOrder(side.able().size(), SEED);
        int left = side.seconds();
        for (int round = 1; round <= side.forks(); round++) {
            final ForkPlan plan = side.plan().seeded(seeds.nextLong(Long.MAX_VALUE));
            for (final int turn : order.next()) {
                final PeerKind kind = side.able().get(turn);
                left -= plan.seconds(kind);
                final Path record =
                        folder.path().resolve(FORKS).resolve(round + "-" + kind.label() + ".txt");
                if (Files.exists(record)) {
                    results.get(kind).add(ForkResult.of(read(record)));
                } else {
                    progress.begin(kind.label() + ", fork " + round + " of " + side.forks(),
                            plan.steps(kind), plan.seconds(kind), left);
                    final Instant start = Instant.now();
                    final ForkResult result = forks.run(kind, plan, progress::tick);
                    results.get(kind).add(result);
                    keep(result, start, record);
                }
            }
        }
        progress.endRun(List.of());
        return results;
    }

    /** Returns how many forks had succeeded before this run was resumed. */
    private int ended() {
        final String[] files = folder.path().resolve(FORKS).toFile().list();
        return files == null ? 0 : files.length;
    }

    private static List<String> read(final Path record) {
        try {
            return Files.readAllLines(record);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + record, e);
        }
    }

    /** Stores a fork's result. A failed fork is set aside, so that a resumed run repeats it. */
    private void keep(final ForkResult result, final Instant start, final Path record) {
        if (result.hasError()) {
            PendingFork.setAside(folder.path(), start);
            return;
        }
        try {
            Files.createDirectories(record.getParent());
            final Path unfinished = folder.path().resolve("fork.tmp");
            Files.write(unfinished, result.told());
            Files.move(unfinished, record, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + record, e);
        }
    }

    /**
     * Writes the tables and finishes the folder; a run with an error stays marked as incomplete.
     */
    void finish(final PeerResultTables tables) {
        try {
            Files.writeString(folder.path().resolve("peers.txt"), tables.text());
            if (!tables.layouts().isEmpty()) {
                Files.writeString(folder.path().resolve("layouts.txt"), tables.layouts() + "\n");
            }
            if (tables.hasCommits() && !tables.hasErrors()) {
                Files.writeString(folder.nextJmhFile(), tables.jmh());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the tables into " + folder.path(), e);
        }
        if (!tables.hasErrors()) {
            folder.finish();
        }
    }

    @Override
    public void close() {
        recording.close();
    }
}
