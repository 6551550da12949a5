package io.quorate.internal.node.parts;

import io.quorate.node.AdmissionLimits;
import java.util.function.LongSupplier;

/**
 * Measures the heap in use at intervals, garbage included, as others do. A node that refuses all
 * requests allocates nothing, so the garbage collector would never run. A gauge above its limit
 * therefore creates some garbage at each measurement, which brings a collection closer.
 */
public final class HeapGauge {
    /** Time between two measurements. */
    static final long INTERVAL_NS = 100_000_000;
    private static final int GARBAGE_BYTES_MAX = 4 << 20;
    private static final int LOOKS_TO_FILL = 64;

    private final LongSupplier heap;
    private final long limitBytes;
    private final long maxBytes;
    private long usedBytes;
    private long dueNs;
    private boolean isDue = true;                 // the first measurement is always due
    private volatile Object garbage;              // keeps the compiler from removing the allocation

    /**
     * Creates a gauge.
     *
     * @param heap     tells the bytes in use
     * @param maxBytes the size that the heap can grow to
     * @param percent  of that size, above which too much is in use; 100 for never
     */
    HeapGauge(final LongSupplier heap, final long maxBytes, final int percent) {
        this.heap = heap;
        this.maxBytes = maxBytes;
        limitBytes = percent == AdmissionLimits.HEAP_OFF ? Long.MAX_VALUE
                : (long) (maxBytes / 100.0 * percent);
    }

    /**
     * Creates a gauge of this JVM's heap that allows {@code percent} of it to be used; 100 allows
     * all.
     */
    public static HeapGauge ofJvm(final int percent) {
        final Runtime jvm = Runtime.getRuntime();
        return new HeapGauge(() -> jvm.totalMemory() - jvm.freeMemory(), jvm.maxMemory(),
                percent);
    }

    /** A gauge of a heap that is never full. */
    public static HeapGauge none() {
        return new HeapGauge(() -> 0, 0, AdmissionLimits.HEAP_OFF);
    }

    /** Measures the heap, if it is time to. */
    public void measureIfDue(final long nowNs) {
        if (!isDue && nowNs - dueNs < 0) {
            return;
        }
        isDue = false;
        dueNs = nowNs + INTERVAL_NS;
        usedBytes = heap.getAsLong();
        if (usedBytes > limitBytes) {
            final long share = Math.max(0, maxBytes - usedBytes) / LOOKS_TO_FILL;
            garbage = new byte[(int) Math.min(share, GARBAGE_BYTES_MAX)];
        } else {
            garbage = null;
        }
    }

    /** Bytes in use at the newest measurement. */
    public long usedBytes() {
        return usedBytes;
    }

    /** Bytes that may be in use. */
    public long limitBytes() {
        return limitBytes;
    }

    /** Returns how many bytes the last measurement allocated to provoke a garbage collection. */
    int garbageBytes() {
        return garbage instanceof byte[] bytes ? bytes.length : 0;
    }
}
