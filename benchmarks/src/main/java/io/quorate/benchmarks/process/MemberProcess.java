package io.quorate.benchmarks.process;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.raft.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Runs one member as {@code quorate node} does, across restarts. Its directory {@code member-N},
 * its settings and its log stay, side by side.
 */
public final class MemberProcess extends ChildProcess {
    private static final String COUNTERS = "counters.dat";

    private final Path directory;
    private final Path file;
    private final List<Path> shards;                     // their directories
    private final IntToLongFunction[] counters;          // by shard; null until they are published
    private final FakedWallClock clock;                  // null where it is the host's

    /** A member that has not started, in a directory of its host; {@link #configure} it first. */
    MemberProcess(final int id, final Host host, final Path parent, final ProcessClusterPlan plan,
            final List<String> flags) {
        super("member " + id, host, plan.command(host, flags, beside(parent, id, ".properties")),
                beside(parent, id, ".log"));
        directory = beside(parent, id, "");
        file = beside(parent, id, ".properties");
        shards = plan.shards() == 1 ? List.of(directory) : IntStream.range(0, plan.shards())
                .mapToObj(shard -> directory.resolve("shard-" + shard)).toList();
        counters = new IntToLongFunction[shards.size()];
        clock = plan.isPlanned.test(Fault.CLOCK_STEP)
                ? new FakedWallClock(FakedWallClock.library(), beside(parent, id, ".clock")) : null;
        if (clock != null) {
            environment().putAll(clock.environment());
        }
        plan.flagsForLauncher().forEach(this::addJvmFlag);
    }

    /** The path of one of a member's files. */
    static Path beside(final Path parent, final int id, final String suffix) {
        return parent.resolve("member-" + id + suffix);
    }

    /** Writes the settings for the member's next start, adding the member's directory. */
    void configure(final String settings) {
        host().write(file, settings + "directory = " + ProcessClusterPlan.quoted(directory) + "\n");
    }

    /** Gives the member a hosts file of its own. */
    void resolveNamesBy(final String hosts) {
        final Path names = directory.resolveSibling(directory.getFileName() + ".hosts");
        host().write(names, hosts);
        addJvmFlag("-Djdk.net.hosts.file=" + names);
    }

    /** The flag goes into the environment, as the server's launcher takes none as an argument. */
    private void addJvmFlag(final String flag) {
        environment().merge("JDK_JAVA_OPTIONS", '"' + flag + '"',
                (given, added) -> given + " " + added);
    }

    /** Returns the member's settings file on its host. */
    public Path file() {
        return file;
    }

    /** Returns the member's directory on its host. */
    public Path directory() {
        return directory;
    }

    /** Deletes the counters, which could be mistaken for those of the next process. */
    @Override
    protected void clean() {
        if (clock != null) {
            FakedWallClock.forget(pid());
        }
        Arrays.fill(counters, null);
        shards.forEach(shard -> host().remove(shard.resolve(COUNTERS)));
    }

    /** Moves the wall clock of the process ahead. */
    void stepClock(final long byNs) {
        clock.step(byNs);
    }

    /** Copies the directory of the stopped member, in place of an older copy. */
    public void copyDisk() {
        replace(host(), copy(), directory);
    }

    private static void replace(final Host host, final Path replaced, final Path original) {
        host.call(() -> {
            DirectoryTree.remove(replaced);
            DirectoryTree.copy(original, replaced);
            return null;
        });
    }

    /** Returns whether a copy of the member's directory exists. */
    public boolean hasCopy() {
        final Path copy = copy();
        return host().call(() -> Files.exists(copy));
    }

    /** Kills the member, and replaces its directory by the copy. */
    void restoreCopy() {
        kill();
        awaitEnd();
        replace(host(), directory, copy());
    }

    /** Kills the member, and deletes its directory and any saved copy of it. */
    void loseDisk() {
        kill();
        awaitEnd();
        host().remove(directory);
        host().remove(copy());
    }

    private Path copy() {
        return directory.resolveSibling("copy-of-" + directory.getFileName());
    }

    /** Whether the process runs, publishes counters and is not paused. */
    @Override
    public boolean runs() {
        return super.runs() && IntStream.range(0, counters.length).allMatch(this::hasCounters);
    }

    private boolean hasCounters(final int shard) {
        if (counters[shard] == null) {
            final Path place = shards.get(shard);
            counters[shard] = host().watch(NodeCounter.values().length, () -> countersIn(place));
        }
        return counters[shard] != null;
    }

    /** Maps the counters in a directory of this machine; returns null until they are published. */
    public static IntToLongFunction countersIn(final Path directory) {
        try {
            return Files.exists(directory.resolve(COUNTERS))
                    ? NodeCounters.read(directory)::getCounterValue : null;
        } catch (final ConfigException beingCreated) {
            return null;
        }
    }

    /** Whether it runs and leads. */
    @SuppressWarnings("EnumOrdinal")                     // as counters publish it
    public boolean leads() {
        return runs() && counter(NodeCounter.ROLE) == Role.LEADER.ordinal();
    }

    /**
     * Returns a counter's value, of the first shard if there are several; 0 if none is published.
     */
    public long counter(final NodeCounter counter) {
        return counter(0, counter);
    }

    /** Reads a counter of any shard. */
    @SuppressWarnings("EnumOrdinal")                     // as counters are published
    public long counter(final int shard, final NodeCounter counter) {
        return hasCounters(shard) ? counters[shard].applyAsLong(counter.ordinal()) : 0;
    }

    /** Describes the member's progress, for error messages. */
    @Override
    public String toString() {
        return directory.getFileName() + (runs() ? " in term " + counter(NodeCounter.TERM)
                + " follows " + counter(NodeCounter.LEADER) + ", has applied "
                + counter(NodeCounter.APPLIED_INDEX) + " of " + counter(NodeCounter.LAST_INDEX)
                : " is not running");
    }
}
