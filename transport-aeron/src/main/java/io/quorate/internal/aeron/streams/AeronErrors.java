package io.quorate.internal.aeron.streams;

import io.aeron.ErrorCode;
import io.aeron.exceptions.RegistrationException;
import io.aeron.exceptions.StorageSpaceException;
import io.quorate.OsErrorClassifier;
import io.quorate.port.TransportException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

/**
 * Counts and logs the errors that one Aeron client or embedded media driver reports. An error that
 * repeats is logged once a minute at most, with how often it occurred. Any thread may report.
 */
public final class AeronErrors implements ErrorHandler {
    private static final System.Logger LOG = System.getLogger("io.quorate.transport.aeron");
    private static final AtomicLong COUNT = new AtomicLong();
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int KINDS_MAX = 100;

    private final String source;
    private final NanoClock clock;
    private final Consumer<String> log;
    private final Map<String, Repeated> repeatedByKind = new HashMap<>();

    /** How often an error occurred since it was logged. */
    private static final class Repeated {
        private long loggedAtNs;
        private int unlogged;
    }

    /** Logs errors with the name of their source. */
    public AeronErrors(final String source) {
        this(source, System::nanoTime, AeronErrors::warn);
    }

    AeronErrors(final String source, final NanoClock clock, final Consumer<String> log) {
        this.source = source;
        this.clock = clock;
        this.log = log;
    }

    /** Writes a warning to the log of this package. */
    public static void warn(final String text) {
        LOG.log(System.Logger.Level.WARNING, text);
    }

    /** Logs a notice under the transport's logger. */
    public static void info(final String message) {
        LOG.log(System.Logger.Level.INFO, message);
    }

    /** How many errors all sources in this process have reported. */
    public static long count() {
        return COUNT.get();
    }

    @Override
    public void onError(final Throwable error) {
        COUNT.incrementAndGet();
        final String line = line(error);
        if (line != null) {
            log.accept(line);
        }
    }

    /** The text to log for an error; null if a similar one was logged within the last minute. */
    private synchronized String line(final Throwable error) {
        final long nowNs = clock.nanoTime();
        final String text = describe(error);
        final String kind = text.replaceAll("\\d+", "0");     // ports, ids and times differ
        final Repeated known = repeatedByKind.get(kind);
        if (known != null && nowNs - known.loggedAtNs < REPEAT_NS) {
            known.unlogged++;
            return null;
        }
        if (known == null && repeatedByKind.size() == KINDS_MAX) {
            repeatedByKind.clear();
        }
        final Repeated repeated = repeatedByKind.computeIfAbsent(kind, first -> new Repeated());
        final int unlogged = repeated.unlogged;
        repeated.loggedAtNs = nowNs;
        repeated.unlogged = 0;
        return source + ": " + text
                + (unlogged == 0 ? ""
                        : " (repeated " + unlogged + " times since it was last logged)");
    }

    private static boolean isShortOfRoom(final Throwable error) {
        return error instanceof RegistrationException refused
                && refused.errorCode() == ErrorCode.STORAGE_SPACE;
    }

    /**
     * Describes an error, with its root cause if that adds information, and a remedy if one is
     * known.
     */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private static String describe(final Throwable error) {
        Throwable cause = error;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        final String text = error instanceof TransportException ? error.getMessage()
                : error.getClass().getSimpleName() + ": " + error.getMessage();
        final String first = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        final String whole = cause == error || text.contains(first)
                ? text : text + ", caused by " + first;
        if (OsErrorClassifier.isOutOfFiles(cause)) {
            return whole + "; raise the open file limit (ulimit -n), because each client needs"
                    + " several files";
        }
        return error instanceof StorageSpaceException || isShortOfRoom(error)
                ? whole + "; free up space there: each client needs 6 MiB" : whole;
    }
}
