package io.quorate.node.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.ProcessReport;

/**
 * Keeps the settings and the newest log lines of this process, which all its members tell in a
 * {@link ProcessReport}. Together they fit into one reply. Any thread may call, and reading takes
 * no lock.
 */
public final class ProcessReportCollector {
    private static final int SETTINGS_BYTES_MAX = 4 << 10;
    private static final int LOG_BYTES_MAX = 12 << 10;

    private static volatile String settings = "";
    private static volatile String log = "";

    private ProcessReportCollector() {
    }

    /** Stores the lines of the process's configuration file, which must contain no secret. */
    public static void keepSettings(final String lines) {
        settings = lastLines(lines, SETTINGS_BYTES_MAX);
    }

    /** Keeps a line of the log, and forgets the oldest ones if need be. */
    public static synchronized void keepLogLine(final String line) {
        log = lastLines(log + line + "\n", LOG_BYTES_MAX);
    }

    /** Returns a report of the platform, the stored settings and the stored log lines. */
    public static ProcessReport report() {
        final Runtime runtime = Runtime.getRuntime();
        return new ProcessReport(System.getProperty("java.vm.name") + " " + Runtime.version() + "; "
                + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch") + "; " + runtime.availableProcessors()
                + " processors; heap up to " + (runtime.maxMemory() >> 20) + " MiB", settings, log);
    }

    private static String lastLines(final String text, final int bytesMax) {
        final byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length <= bytesMax) {
            return text;
        }
        final String end = new String(bytes, bytes.length - bytesMax, bytesMax, UTF_8);
        return end.substring(end.indexOf('\n') + 1);
    }
}
