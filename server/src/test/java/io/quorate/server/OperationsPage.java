package io.quorate.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sessions of docs/OPERATIONS.md: under each heading, the commands and what they print. */
final class OperationsPage {
    static final Path FILE = Path.of("..", "docs", "OPERATIONS.md");
    private static final Pattern PROMPT = Pattern.compile("([a-z]+)\\$ (.*)");
    private static final String MORE = "...";

    /** A line that is typed on a host, or on "each", and the lines that the page shows below it. */
    record Step(String host, String command, List<String> shown) {
        /** Whether that was printed. Numbers, roles and the widths of columns may differ. */
        boolean shows(final String out, final String err) {
            final List<String> lines = (out + err).lines().toList();
            int next = 0;
            for (final String line : shown) {
                final Pattern pattern = patternOf(line);
                while (next < lines.size() && !pattern.matcher(lines.get(next)).matches()) {
                    next++;
                }
                if (!line.equals(MORE) && next++ == lines.size()) {
                    return false;
                }
            }
            return shown.contains(MORE) || out.lines().count() <= shown.size();
        }

        private static Pattern patternOf(final String line) {
            return Pattern.compile(("\\Q" + line + "\\E").replace(MORE, "\\E.*\\Q")
                    .replaceAll("(?<= )(\\d+|-)(?= |\\\\E)", "\\\\E(\\\\d+|-)\\\\Q")
                    .replaceAll("leader|follower", "\\\\E(leader|follower)\\\\Q")
                    .replaceAll(" +", "\\\\E +\\\\Q"));
        }
    }

    private OperationsPage() {
    }

    /** The steps of each heading that has some, in the page's order. */
    static Map<String, List<Step>> tasks() throws IOException {
        final Map<String, List<Step>> tasks = new LinkedHashMap<>();
        String heading = "";
        boolean isSession = false;
        for (final String line : Files.readAllLines(FILE)) {
            final Matcher typed = PROMPT.matcher(line);
            if (line.startsWith("```")) {
                isSession = line.equals("```console");
            } else if (isSession && typed.matches()) {
                tasks.computeIfAbsent(heading, first -> new ArrayList<>())
                        .add(new Step(typed.group(1), typed.group(2), new ArrayList<>()));
            } else if (isSession) {
                final List<Step> steps = tasks.get(heading);
                steps.get(steps.size() - 1).shown.add(line);
            } else if (line.startsWith("#")) {
                heading = line.replaceFirst("#+ ", "");
            }
        }
        return tasks;
    }
}
