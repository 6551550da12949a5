package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sessions in docs/operate: under each heading, the commands and what they print. */
final class OperationsPage {
    static final Path FOLDER = Path.of("..", "docs", "operate");
    static final List<String> WITH_SESSIONS = List.of("install.md", "monitor.md",
            "command-line.md", "change.md", "backup.md", "repair.md");
    /** These tasks run last and in this order, because the move ends the use of gamma. */
    private static final List<String> LAST =
            List.of("Skip a command", "Damaged data", "Lost majority", "Move a member");
    private static final Pattern PROMPT = Pattern.compile("([a-z]+)\\$ (.*)");
    private static final String MORE = "...";

    /** A line that is typed on a host, or on "each", and the lines that the page shows below it. */
    record Step(String host, String command, List<String> shown) {
        /** Whether the page shows the error message with which the command ends. */
        boolean fails() {
            return shown.stream().anyMatch(line -> line.startsWith("quorate: "));
        }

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

    /**
     * The steps of each task that has some, in an order in which one cluster can go through them. A
     * task is a section with its subsections.
     */
    static Map<String, List<Step>> tasks() throws IOException {
        final Map<String, List<Step>> tasks = new LinkedHashMap<>();
        for (final String page : WITH_SESSIONS) {
            addTasks(FOLDER.resolve(page), tasks);
        }
        LAST.forEach(task -> tasks.put(task, Objects.requireNonNull(tasks.remove(task), task)));
        return tasks;
    }

    /** Runs the {@code init} of install.md whose first member is on that host. */
    static void init(final String firstHost, final Path folder) throws IOException {
        final String command = Files.readString(FOLDER.resolve("install.md")).replace("\\\n", "")
                .lines().filter(line -> line.startsWith("quorate init " + firstHost)).findFirst()
                .orElseThrow();
        final Run run = Run.of(Stream.concat(Stream.of(command.split(" +")).skip(1),
                Stream.of("--into", folder.toString())).toArray(String[]::new));
        assertEquals(0, run.code(), run.toString());
    }

    /** All pages for operators. */
    static List<Path> all() throws IOException {
        try (Stream<Path> pages = Files.list(FOLDER)) {
            return pages.toList();
        }
    }

    private static void addTasks(final Path page, final Map<String, List<Step>> tasks)
            throws IOException {
        String heading = "";
        boolean isSession = false;
        for (final String line : Files.readAllLines(page)) {
            final Matcher typed = PROMPT.matcher(line);
            if (line.startsWith("```")) {
                isSession = line.equals("```console");
            } else if (isSession && typed.matches()) {
                tasks.computeIfAbsent(heading, first -> new ArrayList<>())
                        .add(new Step(typed.group(1), typed.group(2), new ArrayList<>()));
            } else if (isSession) {
                final List<Step> steps = tasks.get(heading);
                steps.getLast().shown.add(line);
            } else if (line.startsWith("## ")) {
                heading = line.replaceFirst("#+ ", "");
            }
        }
    }
}
