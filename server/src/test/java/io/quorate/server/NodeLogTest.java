package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class NodeLogTest {
    @Test
    void aWarningHasDateZoneAndLevelAndItsFurtherLinesAreIndented() {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final LogRecord record = new LogRecord(Level.WARNING, "has no leader\nmember 1 is mute\n");
        record.setInstant(Instant.parse("2026-02-28T23:30:00Z"));

        new NodeLog(new PrintWriter(out), new PrintWriter(err), ZoneId.of("+01:00"))
                .publish(record);

        assertEquals(List.of("2026-03-01T00:30:00.000+01:00 WARN  has no leader",
                "    member 1 is mute"), err.toString().lines().toList());
        assertEquals("", out.toString());
    }
}
