package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * What a bug report needs of a member's process. Settings and log are those of
 * {@code quorate node}; other programs keep their own.
 *
 * @param platform its JVM, operating system, processors and heap, in one line
 * @param settings the lines of its file, without the values of keys and other secrets
 * @param log      its newest log lines, oldest first
 */
public record ProcessReport(String platform, String settings, String log) {
    /** Together, settings and log fit into one reply. All members of a process share them. */
    private static final int SETTINGS_BYTES_MAX = 4 << 10;
    private static final int LOG_BYTES_MAX = 12 << 10;

    private static volatile String keptSettings = "";
    private static volatile String keptLog = "";

    /**
     * Stores the lines of the process's configuration file, which must contain no secret.
     *
     * @hidden
     */
    public static void keepSettings(final String lines) {
        keptSettings = lastLines(lines, SETTINGS_BYTES_MAX);
    }

    /**
     * Keeps a line of the log, and forgets the oldest ones if need be.
     *
     * @hidden
     */
    public static synchronized void keepLogLine(final String line) {
        keptLog = lastLines(keptLog + line + "\n", LOG_BYTES_MAX);
    }

    /**
     * Reports the platform and what was kept. Any thread may call it, and it takes no lock.
     *
     * @hidden
     */
    public static ProcessReport ofThisProcess() {
        final Runtime runtime = Runtime.getRuntime();
        return new ProcessReport(System.getProperty("java.vm.name") + " " + Runtime.version() + "; "
                + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch") + "; " + runtime.availableProcessors()
                + " processors; heap up to " + (runtime.maxMemory() >> 20) + " MiB", keptSettings,
                keptLog);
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
