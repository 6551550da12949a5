package io.quorate.server;

import io.quorate.node.ProcessReport;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * The log of {@code quorate node}: its own lines and those of the libraries, each with date, time,
 * zone and level. Warnings and errors go to standard error. The newest lines are kept for {@code
 * report}. Any thread may call.
 * <pre>
 *  2026-03-01T03:12:45.078+01:00 INFO  leader of term 4
 * </pre>
 */
final class NodeLog extends Handler {
    /** Held here, as the log manager forgets the handlers of a logger that nobody holds. */
    private static final Logger LIBRARIES = Logger.getLogger("io.quorate");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    private final PrintWriter out;
    private final PrintWriter err;
    private final ZoneId zone;

    NodeLog(final PrintWriter out, final PrintWriter err, final ZoneId zone) {
        this.out = out;
        this.err = err;
        this.zone = zone;
    }

    /**
     * Routes the libraries' log records to this log, unless a logging configuration file is set.
     */
    void takeLibraries() {
        if (System.getProperty("java.util.logging.config.file") == null) {
            LIBRARIES.setUseParentHandlers(false);
            LIBRARIES.addHandler(this);
        }
    }

    void info(final String text) {
        write(out, Instant.now(), "INFO ", text);
    }

    @Override
    public void publish(final LogRecord record) {
        final StringWriter text = new StringWriter().append(record.getMessage());
        if (record.getThrown() != null) {
            record.getThrown().printStackTrace(new PrintWriter(text.append(": ")));
        }
        final int level = record.getLevel().intValue();
        if (level < Level.WARNING.intValue()) {
            write(out, record.getInstant(), "INFO ", text.toString());
        } else {
            write(err, record.getInstant(), level < Level.SEVERE.intValue() ? "WARN " : "ERROR",
                    text.toString());
        }
    }

    /** Writes a message. Its further lines are indented, so that log collectors join them. */
    private void write(final PrintWriter to, final Instant time, final String level,
            final String text) {
        final String line = TIME.format(time.atZone(zone)) + " " + level + " "
                + text.stripTrailing().replace("\n", "\n    ");
        ProcessReport.keepLogLine(line);
        to.println(line);
        to.flush();
    }

    @Override
    public void flush() {
        // each line is flushed as it is written
    }

    @Override
    public void close() {
        // the streams belong to the process
    }
}
