package io.quorate.server;

import static io.quorate.server.MixedBuilds.FOUNDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.node.MemberStatus;
import io.quorate.node.MemberStatus.Formats;
import io.quorate.node.ReadLevel;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.MixedBuilds.Build;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.client.RemoteCluster;
import io.quorate.wire.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster that the last release has founded goes to today's build and back, member by member. All
 * the while, a client of each build writes and reads values of 32 bytes to 200 KiB.
 */
@Tag("ci")
@Timeout(1200)
class RollingUpgradeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Path OLD_BACKUP = Path.of(
            "../consensus-core/src/test/resources/golden/b527f619/backup-sessions.zip");
    private static final String UPGRADED = "0 the cluster is upgraded";
    /**
     * The log is short, so that a member that was stopped needs a snapshot from the leader. The
     * election timeout is long, because it also limits a transfer of leadership: on a busy host, a
     * member that has just started can be several seconds behind this load.
     */
    private static final String SETTINGS = """
            storage = mapped
            segment = 1MiB
            snapshot.entries = 200
            snapshot.keep = 200
            election-timeout = 15s..16s
            """;

    private final Map<Build, Process> loads = new EnumMap<>(Build.class);
    private final Map<Integer, QuorateClient> observers = new HashMap<>();

    @TempDir
    Path directory;

    private MixedBuilds builds;
    private boolean hasKeys;

    @AfterEach
    void endAllProcesses() {
        loads.values().forEach(load -> load.destroyForcibly().onExit().join());
        observers.values().forEach(QuorateClient::close);
        if (builds != null) {
            builds.close();
        }
    }

    /** An upgrade shuts the release out if, and only if, today's build has a newer wire version. */
    @Test
    void membersOfTodayReplaceThoseOfTheReleaseAndAreUpgraded() throws Exception {
        useTransport("aeron-udp");
        startTheRelease();
        final int released = status(1).formats().newest();
        assertEquals(released, status(leader()).formats().inEffect());
        final boolean isNewer = Message.NEWEST_VERSION > released;
        restart(1, Build.TODAY);
        lead(1);
        exchange(2, Build.TODAY);
        assertContains(isNewer ? "member 3 at " + builds.address(3) + " runs an old build"
                : UPGRADED, builds.client("upgrade"));
        exchange(3, Build.TODAY);
        assertEquals(new Formats(Message.NEWEST_VERSION, released), status(3).formats());

        assertEquals(UPGRADED, builds.client("upgrade"));
        awaitRounds();
        final String backup = directory.resolve("backup").toString();
        assertContains("0 saved", builds.client("backup save " + backup));
        final String checked = builds.runReleased("backup", "check", backup);
        if (isNewer) {
            assertContains("has format", checked);
            stop(3);
            assertContains("newer", builds.runReleased("node", file(3, "member3").toString()));
            start(3, Build.TODAY);
        } else {
            assertTrue(checked.startsWith("0 "), checked);
            exchange(3, Build.RELEASED);
        }
        endLoads();

        requireValuesOnEachMember();
        assertEquals(new Formats(Message.NEWEST_VERSION, Message.NEWEST_VERSION),
                status(3).formats());
    }

    /** The release restores a backup of wire version 5, and nobody runs {@code upgrade}. */
    @Tag("long")
    @Test
    void aClusterThatWasNeverUpgradedGoesForwardAndBack() throws Exception {
        useTransport("aeron-udp");
        final Path backup = directory.resolve("backup");
        try (FileSystem zip = FileSystems.newFileSystem(OLD_BACKUP)) {
            Files.copy(zip.getPath("backup"), backup);
        }
        assertContains("0 ", builds.runReleased("backup", "restore", backup.toString(),
                builds.file(1).toString(), builds.file(2).toString(), builds.file(3).toString()));
        startTheRelease();
        lead(2);
        restart(1, Build.TODAY);
        assertEquals(5, status(1).formats().inEffect());

        lead(1);
        for (int id = 1; id <= FOUNDERS; id++) {
            assertEquals(UpgradeEntry.BASELINE_VERSION, status(id).formats().inEffect());
        }
        restart(1, Build.RELEASED);
        lead(1);
        endLoads();

        requireValuesOnEachMember();
    }

    private static void assertContains(final String expected, final String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp", "tcp"})
    void membersGoForwardAndBack(final String transport) throws Exception {
        useTransport(transport);
        rollForwardAndBack();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp", "tcp"})
    void membersWithKeysGoForwardAndBack(final String transport) throws Exception {
        useTransport(transport);
        makeKeys();
        rollForwardAndBack();
    }

    private void useTransport(final String transport) throws IOException {
        builds = new MixedBuilds(MixedBuilds.lastRelease(), directory,
                SETTINGS + "transport = " + transport + "\n");
    }

    private void startTheRelease() throws Exception {
        for (int id = 1; id <= FOUNDERS; id++) {
            builds.start(id, Build.RELEASED, file(id, "member" + id));
        }
        await("the first leader", () -> IntStream.rangeClosed(1, FOUNDERS)
                .anyMatch(id -> builds.output(id).contains("leads in term")));
        for (final Build build : Build.values()) {
            startLoad(build);
        }
        awaitRounds();
    }

    private void rollForwardAndBack() throws Exception {
        startTheRelease();
        for (final Build build : List.of(Build.TODAY, Build.RELEASED)) {
            for (int id = 1; id <= FOUNDERS; id++) {
                restart(id, build);
                lead(id);
            }
        }
        endLoads();
        requireValuesOnEachMember();
    }

    /** Restarts a member once the leader has purged what it lacks, and waits until it has all. */
    private void restart(final int id, final Build build) throws Exception {
        stop(id);
        final int other = id % FOUNDERS + 1;
        final int third = other % FOUNDERS + 1;
        final long missed = 1 + Math.max(status(other).positions().last(),
                status(third).positions().last());
        await("the log to be purged", () -> status(other).positions().first() > missed
                && status(third).positions().first() > missed);
        start(id, build);
    }

    private void exchange(final int id, final Build build) throws Exception {
        stop(id);
        start(id, build);
    }

    private void stop(final int id) throws Exception {
        CloseHelper.close(observers.remove(id));
        builds.stop(id);
    }

    private void start(final int id, final Build build) throws Exception {
        builds.start(id, build, file(id, "member" + id));
        await("member " + id + " to start", () -> builds.output(id).contains("member's files"));
        final long committed = status(id % FOUNDERS + 1).positions().commit();
        await("member " + id + " to catch up", () -> status(id).positions().applied() >= committed);
        awaitRounds();
    }

    /** Lets a member lead for some rounds, so that each build leads members of the other. */
    private void lead(final int id) {
        final Run transfer = Run.client(file(1, "admin"),
                "transfer " + id + " --timeout " + TIMEOUT.toSeconds() + "s");
        assertEquals(ExitCode.OK, transfer.code(), transfer.toString());
        awaitRounds();
    }

    private int leader() {
        await("a leader", () -> status(1).leaderId() > 0);
        return status(1).leaderId();
    }

    private void startLoad(final Build build) throws IOException {
        loads.put(build, builds.startProgram(build, MixedLengthLoad.class, output(build),
                file(1, "admin").toString(), build.name(),
                Files.createFile(roundsFile(build)).toString()));
    }

    private void endLoads() throws IOException, InterruptedException {
        for (final Build build : Build.values()) {
            final Process load = loads.get(build);
            load.getOutputStream().write('\n');
            load.getOutputStream().flush();
            assertTrue(load.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "a load does not end");
            assertEquals(0, load.exitValue(), MixedBuilds.read(output(build)));
            loads.remove(build);
        }
    }

    private void requireValuesOnEachMember() {
        final long committed = status(leader()).positions().commit();
        for (int id = 1; id <= FOUNDERS; id++) {
            final int member = id;
            await("member " + id + " to catch up",
                    () -> status(member).positions().applied() >= committed);
            for (final Build build : Build.values()) {
                new MixedLengthLoad(observer(id), build.name())
                        .requireValues(rounds(build), ReadLevel.LOCAL);
            }
        }
    }

    /** Waits until each client has completed a round that began after this call. */
    private void awaitRounds() {
        final long released = rounds(Build.RELEASED) + 2;
        final long today = rounds(Build.TODAY) + 2;
        await("more rounds", () -> rounds(Build.RELEASED) >= released
                && rounds(Build.TODAY) >= today);
    }

    private long rounds(final Build build) {
        return roundsFile(build).toFile().length();
    }

    private Path roundsFile(final Build build) {
        return directory.resolve(build + ".rounds");
    }

    private Path output(final Build build) {
        return directory.resolve(build + ".out");
    }

    private void await(final String what, final BooleanSupplier condition) {
        Eventually.until(what, () -> {
            builds.requireAlive();
            loads.forEach((build, load) -> assertTrue(load.isAlive(),
                    () -> "the client " + build + " has ended: "
                            + MixedBuilds.read(output(build))));
            return condition.getAsBoolean();
        });
    }

    private MemberStatus status(final int id) {
        return observer(id).status().join();
    }

    /** A client of today's build that asks only this member. */
    private QuorateClient observer(final int id) {
        return observers.computeIfAbsent(id, member -> RemoteCluster.connect(
                RemoteCluster.of(file(1, "admin")).client().callTimeout(TIMEOUT)
                        .onlyListedMembers(),
                List.of(new Peer(member, builds.address(member)))));
    }

    private void makeKeys() throws IOException {
        hasKeys = true;
        builds.useTheOptimizingCompiler();
        for (int id = 1; id <= FOUNDERS; id++) {
            makeKey("member" + id, "member", Integer.toString(id));
        }
        makeKey("admin", "admin");
    }

    private void makeKey(final String name, final String... right) throws IOException {
        final Run run = Run.of(Stream.concat(
                Stream.of("keygen", directory.resolve(name + ".key").toString()), Stream.of(right))
                .toArray(String[]::new));
        assertEquals(ExitCode.OK, run.code(), run.toString());
        Files.writeString(directory.resolve("keys"), run.out(), StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Returns the file of member {@code id} for a process that holds that key. */
    private Path file(final int id, final String key) {
        final Path file = directory.resolve(key + ".properties");
        final String security = "security = required\nsecurity.key = "
                + directory.resolve(key + ".key") + "\nsecurity.keys = "
                + directory.resolve("keys") + "\n";
        try {
            return Files.exists(file) ? file
                    : Files.writeString(file, Files.readString(builds.file(id))
                            + (hasKeys ? security : ""));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
