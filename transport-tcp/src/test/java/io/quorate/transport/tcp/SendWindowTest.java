package io.quorate.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender that always has entries, on a link with a queue without end, in virtual time. */
class SendWindowTest {
    private static final long MS = 1_000_000;

    private record Report(long atNs, long bytes) {
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 1", "8, 1, 1", "8, 150, 150", "100, 30, 30", "500, 100, 100", "1000, 1, 1",
        "100, 1, 100"})
    void theLinkIsFullAndItsQueueIsShort(final long mbits, final long firstMs, final long laterMs) {
        final SendWindow window = new SendWindow(36, 0);
        final Deque<Report> reports = new ArrayDeque<>();
        final long seconds = 30;
        long written = 36;
        long emptyAtNs = 0;
        long longestNs = 0;
        for (long nowNs = 0; nowNs < seconds * 1_000 * MS; nowNs += MS / 4) {
            while (!reports.isEmpty() && reports.peek().atNs <= nowNs) {
                window.onReport(reports.remove().bytes, nowNs);
            }
            final int count = window.allow(256 << 10, nowNs);
            window.onWritten(count, nowNs);
            for (int piece = 0; piece < count / SendWindow.REPORT_BYTES; piece++) {
                written += SendWindow.REPORT_BYTES;
                emptyAtNs = Math.max(emptyAtNs, nowNs) + SendWindow.REPORT_BYTES * 8_000L / mbits;
                reports.add(new Report(emptyAtNs + (nowNs < 1_000 * MS ? firstMs : laterMs) * MS,
                        written));
            }
            longestNs = Math.max(longestNs, emptyAtNs - nowNs);
        }

        assertTrue(longestNs < 300 * MS, "the queue took " + longestNs / MS + " ms");
        assertTrue(written * 8 > 0.85 * mbits * 1e6 * seconds, written + " bytes were written");
    }
}
