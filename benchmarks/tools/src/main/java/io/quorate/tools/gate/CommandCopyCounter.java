package io.quorate.tools.gate;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Counts how often a command is copied, by the parts of {@link VirtualTimePutWorkload}. Each
 * command holds a mark, and each copy from one of Agrona's buffers to another is searched for
 * marks. The network here copies a message once, when it is sent.
 *
 * <p>It works only where {@code CopyCountingClassLoader} has loaded it, which is why it is public.
 */
public final class CommandCopyCounter implements IntFunction<Map<String, Long>> {
    private static final long MARK = 0x5EED_C0DE_FACE_B00CL;
    private static final int COMMANDS = 1000;

    private static long marks;                   // that were copied so far

    private final Map<String, Long> copies = new TreeMap<>();
    private VirtualTimePutWorkload.Part running = VirtualTimePutWorkload.Part.CLIENT;

    /**
     * Counts the marker values in a range of memory that is about to be copied. {@code base} and
     * {@code offset} address it as in Agrona's {@code UnsafeApi}.
     */
    public static void onCopy(final Object base, final long offset, final long bytes) {
        for (long at = 0; at + Long.BYTES <= bytes; at++) {
            marks += UnsafeApi.getLong(base, offset + at) == MARK ? 1 : 0;
        }
    }

    /**
     * Runs a thousand puts, and returns how often each part of the system has copied their values.
     */
    @Override
    public Map<String, Long> apply(final int valueLength) {
        final byte[] value = new byte[valueLength];
        new UnsafeBuffer(value).putLong(0, MARK);
        try (VirtualTimePutWorkload puts = new VirtualTimePutWorkload(value, this::onTurn)) {
            onTurn(running);
            copies.clear();
            puts.commit(COMMANDS);
            onTurn(running);
            return new TreeMap<>(copies);
        }
    }

    private void onTurn(final VirtualTimePutWorkload.Part next) {
        copies.merge(running.name().toLowerCase(Locale.ROOT), takeMarks(), Long::sum);
        running = next;
    }

    private static long takeMarks() {
        final long taken = marks;
        marks = 0;
        return taken;
    }
}
