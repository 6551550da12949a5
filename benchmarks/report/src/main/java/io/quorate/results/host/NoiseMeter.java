package io.quorate.results.host;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Watches what disturbs this JVM, between any two moments. Any thread; moments that overlap do not
 * disturb each other. It costs a thread that wakes up a thousand times a second.
 */
public final class NoiseMeter {
    private static final String SWITCHES = "nonvoluntary_ctxt_switches";

    private final HiccupMeter hiccups = HiccupMeter.start();

    private NoiseMeter() {
    }

    /** All that has been counted up to a moment. */
    public static final class Moment {
        private final HostNoiseSnapshot host;
        private final long switches;
        private final long gcMs;
        private final long jitMs;

        private Moment(final HostNoiseSnapshot host, final long switches) {
            this.host = host;
            this.switches = switches;
            gcMs = gcMs();
            jitMs = jitMs();
        }
    }

    private static final class Holder {
        private static final NoiseMeter METER = new NoiseMeter();
    }

    /** Returns this JVM's meter, and starts it on the first call. */
    public static NoiseMeter ofThisJvm() {
        return Holder.METER;
    }

    /** Takes a full reading, which costs about a millisecond. */
    public Moment now() {
        return new Moment(HostNoiseSnapshot.now(), switches());
    }

    /** Takes a quick reading, in about 0.1 ms, that omits pressure and context switches. */
    public Moment briefly() {
        final HostNoiseSnapshot noise = HostNoiseSnapshot.stealAlone();
        return new Moment(noise, -1);
    }

    /**
     * Returns the disturbance since {@code start}, by a new reading of the same kind, full or
     * brief.
     */
    public Disturbance since(final Moment start) {
        final boolean isBrief = start.switches < 0;
        final Moment end = isBrief ? briefly() : now();
        final Map<String, Double> host = end.host.since(start.host);
        return new Disturbance(end.host.atNs() - start.host.atNs(), host,
                isBrief ? -1 : Math.max(0, end.switches - start.switches),
                TimeUnit.MILLISECONDS.toNanos(end.gcMs - start.gcMs),
                TimeUnit.MILLISECONDS.toNanos(end.jitMs - start.jitMs),
                hiccups.longestSince(start.host.atNs()));
    }

    private static long gcMs() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(bean -> Math.max(0, bean.getCollectionTime())).sum();
    }

    private static long jitMs() {
        final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        return compiler != null && compiler.isCompilationTimeMonitoringSupported()
                ? compiler.getTotalCompilationTime() : 0;
    }

    /** The context switches of all live threads; those of ended threads no longer count. */
    private static long switches() {
        try (Stream<Path> tasks = Files.list(Path.of("/proc/self/task"))) {
            final List<String> ids = tasks.map(task -> task.getFileName().toString()).toList();
            final ProcFileReader files = new ProcFileReader(Path.of("/proc/self/task"));
            return ids.stream().mapToLong(id -> files.field(id + "/status", SWITCHES)
                    .flatMap(ProcFileReader::wholeNumber).orElse(0L)).sum();
        } catch (final IOException e) {
            return 0;                        // not Linux: they are not counted
        }
    }

    /**
     * Measures by how much a thread oversleeps that only sleeps, a millisecond at a time: any other
     * thread of the JVM may have been held up as long. Keeps the time of the newest delays.
     */
    private static final class HiccupMeter {
        private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final long WORTH_NS = WAIT_NS / 2;
        private static final int REMEMBERED = 4096;

        private final long[] endNs = new long[REMEMBERED];
        private final long[] lateNs = new long[REMEMBERED];
        private long hiccups;
        private long dueNs;

        private HiccupMeter() {
            dueNs = System.nanoTime() + WAIT_NS;
        }

        static HiccupMeter start() {
            final HiccupMeter meter = new HiccupMeter();
            final Thread thread = new Thread(meter::run, "quorate-hiccups");
            thread.setDaemon(true);
            thread.start();
            return meter;
        }

        private void run() {
            while (true) {
                final long beganNs = System.nanoTime();
                due(beganNs + WAIT_NS);
                LockSupport.parkNanos(WAIT_NS);
                final long nowNs = System.nanoTime();
                if (nowNs - beganNs - WAIT_NS > WORTH_NS) {
                    note(nowNs, nowNs - beganNs - WAIT_NS);
                }
            }
        }

        private synchronized void due(final long atNs) {
            dueNs = atNs;
        }

        private synchronized void note(final long atNs, final long byNs) {
            final int at = (int) (hiccups++ % REMEMBERED);
            endNs[at] = atNs;
            lateNs[at] = byNs;
        }

        /** Returns the longest pause that has ended since {@code fromNs}, or is still going on. */
        synchronized long longestSince(final long fromNs) {
            long longest = Math.max(0, System.nanoTime() - dueNs);
            for (int i = 0; i < Math.min(hiccups, REMEMBERED); i++) {
                if (endNs[i] - fromNs >= 0) {
                    longest = Math.max(longest, lateNs[i]);
                }
            }
            return longest;
        }
    }
}
