package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.load.SafetyViolation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** Finds in JMH's output why a fork has failed. Any thread. */
final class JmhFailureLog {
    private static final int LINES_MAX = 15;
    private static final Pattern FAILURE = Pattern.compile(".*<(failure|forked VM failed.*)>");

    private final Deque<String> lines = new ArrayDeque<>();
    private boolean hasFailed;
    private boolean isViolation;

    /** Keeps the lines from JMH's first report of a failure on, or else the last ones. */
    synchronized void add(final String line) {
        isViolation |= line.contains("." + SafetyViolation.class.getSimpleName() + ": ");
        if (line.isBlank() || hasFailed && lines.size() == LINES_MAX) {
            return;
        }
        if (!hasFailed && FAILURE.matcher(line).matches()) {
            hasFailed = true;
            lines.clear();
        }
        lines.add(line);
        if (lines.size() > LINES_MAX) {
            lines.remove();
        }
    }

    /** Describes the failure of a fork whose output the user has seen. */
    synchronized ForkStarter.Failure failure() {
        return new ForkStarter.Failure(reason("JMH produced no result"), "", isViolation);
    }

    /** Describes the failure of a JMH that was a process of its own, with the lines kept. */
    synchronized ForkStarter.Failure failure(final int exitCode) {
        final String end = "JMH exited with code " + exitCode;
        return new ForkStarter.Failure(reason(end), end + ":\n" + String.join("\n", lines),
                isViolation);
    }

    /** Returns the message of the fork's exception, or else how JMH ended. */
    private String reason(final String end) {
        if (!hasFailed) {
            return lines.isEmpty() ? end : end + " after '" + lines.getLast().strip() + "'";
        }
        final String report = FAILURE.matcher(lines.getFirst()).replaceFirst("$1");
        return !report.equals("failure") ? report : lines.stream().skip(1)
                .map(line -> line.replaceFirst("^[\\w.$]+(Exception|Violation): ", ""))
                .findFirst().orElse(report);
    }
}
