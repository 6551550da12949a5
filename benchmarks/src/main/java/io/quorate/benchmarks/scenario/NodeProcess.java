package io.quorate.benchmarks.scenario;

import io.quorate.JvmFlags;
import io.quorate.benchmarks.rig.OrphanGuard;
import io.quorate.node.NodeCounter;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Role;
import io.quorate.server.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs one member as a process of its own, across restarts; its directory and settings stay. */
public final class NodeProcess {
    private static final long SMALL = 128 << 20;         // the heap that a node is given at least
    private static final Path HUGE_PAGES =
            Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    private static final long GOODBYE_SECONDS = 10;
    private static final int TOLD_LINES = 5;

    private final int id;
    private final Path directory;
    private final Path settings;
    private final Path log;
    private final List<String> flags = new ArrayList<>();
    private final FakedWallClock clock;                       // null where it is the host's
    private Process process;
    private OrphanGuard guard = OrphanGuard.NONE;
    private ProcessThrottle pace;                            // null until this life needs one
    private final List<MemberCounters> counters;         // by shard
    private boolean isWanted;
    private boolean isStanding;

    /**
     * A member that has not started.
     *
     * @param addresses of all members, in order, as this one knows them
     * @param hosts     what these names mean to it; null where they are numbers
     * @param fakeTime  the library that fakes its clock; null where that is the host's
     */
    NodeProcess(final Scenario scenario, final int id, final Path parent,
            final List<String> addresses, final String hosts, final Path fakeTime) {
        this.id = id;
        clock = fakeTime == null ? null
                : new FakedWallClock(fakeTime, parent.resolve("member-" + id + ".clock"));
        directory = parent.resolve("member-" + id);
        settings = parent.resolve("member-" + id + ".properties");
        log = parent.resolve("member-" + id + ".log");
        counters = scenario.shards() == 1 ? List.of(new MemberCounters(directory))
                : IntStream.range(0, scenario.shards())
                        .mapToObj(shard -> directory.resolve("shard-" + shard))
                        .map(MemberCounters::new).toList();
        final StringBuilder text = new StringBuilder();
        text.append("cluster.id = ").append(Scenario.CLUSTER_ID).append("\nmember.id = ")
                .append(id).append("\nbootstrap = true\ndirectory = ")
                .append(quoted(directory)).append('\n');
        for (int member = 1; member <= scenario.members(); member++) {
            text.append("member.").append(member).append(" = ")
                    .append(addresses.get(member - 1))
                    .append(member > scenario.nodes() ? " observer\n" : "\n");
        }
        scenario.settings().forEach((key, value) ->
                text.append(key).append(" = ").append(value).append('\n'));
        if (!scenario.settings().containsKey("detector.link")) {
            text.append("detector.link = none\n");       // as in virtual time and in one JVM
        }
        write(settings, text.toString());
        flags.addAll(heap(scenario.jvm().touchedBytes()));
        flags.addAll(hugePages());
        flags.addAll(scenario.jvm().flags());            // last, as the last of two counts
        if (hosts != null) {
            flags.add("-Djdk.net.hosts.file="
                    + write(parent.resolve("member-" + id + ".hosts"), hosts));
        }
    }

    /**
     * A member that has not started, with these settings. It finds the files that one before it
     * left in its directory, {@code member-N} beside {@code member-N.log}.
     *
     * @param text its file of settings, but for the directory
     */
    public NodeProcess(final int id, final Path parent, final String text) {
        this(id, parent, text, 0);
    }

    /** The same, with so much heap that is touched at the start; 0 for what happens to be. */
    public NodeProcess(final int id, final Path parent, final String text,
            final long touchedBytes) {
        this.id = id;
        clock = null;
        directory = parent.resolve("member-" + id);
        settings = parent.resolve("member-" + id + ".properties");
        log = parent.resolve("member-" + id + ".log");
        counters = List.of(new MemberCounters(directory));
        write(settings, text + "directory = " + quoted(directory) + "\n");
        flags.addAll(heap(touchedBytes));
        flags.addAll(hugePages());
    }

    /** The configuration lines that name these members. */
    public static String addresses(final List<Peer> members) {
        return members.stream()
                .map(member -> "member." + member.id() + " = " + member.address() + "\n")
                .collect(Collectors.joining());
    }

    private static String quoted(final Path path) {
        return "\"" + path.toString().replaceAll("[\\\\$]", "\\\\$0") + "\"";
    }

    /** The flags for a small heap, of which that many bytes are touched at the start, if any. */
    static List<String> heap(final long touchedBytes) {
        final List<String> heap = new ArrayList<>(List.of("-XX:+UseSerialGC",
                "-Xmx" + Math.max(SMALL, touchedBytes)));
        if (touchedBytes > 0) {
            heap.addAll(List.of("-Xms" + touchedBytes, "-XX:+AlwaysPreTouch"));
        }
        return heap;
    }

    /** As {@code ./quorate node} has it: the kernel frees a killed process sooner. */
    private static List<String> hugePages() {
        try {
            return Files.readString(HUGE_PAGES).contains("[never]") ? List.of()
                    : List.of("-XX:+UseTransparentHugePages");
        } catch (final IOException e) {
            return List.of();                            // another system, or none of it
        }
    }

    private static Path write(final Path file, final String text) {
        try {
            return Files.writeString(file, text);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** The process id since the last start. */
    public long pid() {
        return process.pid();
    }

    /** Its processor time since the last start; 0 where the system does not tell. */
    public long cpuNs() {
        return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
    }

    /** The memory that it shares with no file or process; 0 on systems other than Linux. */
    public long memoryBytes() {
        try (Stream<String> lines = Files.lines(Path.of("/proc", "" + pid(), "status"))) {
            return lines.filter(line -> line.startsWith("RssAnon:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).sum();
        } catch (final IOException e) {
            return 0;
        }
    }

    /** Starts the process, once the previous one has ended. */
    public void start() {
        awaitEnd();
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName(),
                "node", settings.toString()));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        if (clock != null) {
            builder.environment().putAll(clock.environment());
        }
        try {
            process = builder.start();
            guard = OrphanGuard.killing(process);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start member " + id + " as a process", e);
        }
        isWanted = true;
    }

    /** Kills the process without waiting: freeing its memory takes time. */
    public void kill() {
        isWanted = false;
        isStanding = false;
        if (process != null) {
            process.destroyForcibly();
        }
        if (pace != null) {
            pace.close();                                // only now: it would go on before its end
            pace = null;
        }
    }

    /** Waits until a killed process has ended, and closes its counters. Idempotent. */
    public void awaitEnd() {
        if (process == null) {
            return;
        }
        try {
            if (process.waitFor(GOODBYE_SECONDS, TimeUnit.SECONDS)) {
                guard.close();
            }
            if (clock != null) {
                FakedWallClock.forget(process.pid());
            }
            counters.forEach(MemberCounters::delete);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the process has ended. */
    public boolean hasEnded() {
        return process == null || !process.isAlive();
    }

    /** Pauses the process, or resumes it. */
    void stand(final boolean isStill) {
        if (hasPace()) {
            pace.stand(isStill);
            isStanding = isStill;
        }
    }

    /** Pauses the process for so long in each period; 0 ends that. See {@link ProcessThrottle}. */
    void slow(final long byNs) {
        if (hasPace()) {
            pace.slow(byNs);
        }
    }

    /** Whether the process runs and can be paused. */
    private boolean hasPace() {
        if (!isWanted || !process.isAlive()) {
            return false;
        }
        if (pace == null) {
            pace = new ProcessThrottle(process.pid());
        }
        return true;
    }

    /** Moves the wall clock of the process ahead. */
    void stepClock(final long byNs) {
        clock.step(byNs);
    }

    /** Whether the process runs, publishes counters and is not paused. */
    public boolean runs() {
        return isWanted && !isStanding && process.isAlive()
                && counters.stream().allMatch(MemberCounters::areThere);
    }

    /** Whether it runs and leads. */
    @SuppressWarnings("EnumOrdinal")                     // as counters publish it
    public boolean leads() {
        return runs() && counter(NodeCounter.ROLE) == Role.LEADER.ordinal();
    }

    /** The value of a counter; 0 while none are published. With shards, of the first one. */
    public long counter(final NodeCounter counter) {
        return counter(0, counter);
    }

    /** The same of any shard. */
    long counter(final int shard, final NodeCounter counter) {
        return counters.get(shard).get(counter);
    }

    /** Throws, with the end of its log, if the process ended without having been killed. */
    public void requireAsItShouldBe() {
        if (isWanted && !process.isAlive()) {
            throw new IllegalStateException("member " + id + " ended by itself with exit code "
                    + process.exitValue() + ": " + lastWords());
        }
        if (pace != null) {
            pace.requireWorks();
        }
    }

    private String lastWords() {
        try {
            final List<String> lines = Files.readAllLines(log);
            return String.join(" | ", lines.subList(Math.max(0, lines.size() - TOLD_LINES),
                    lines.size()));
        } catch (final IOException e) {
            return "its log cannot be read: " + e;
        }
    }
}
