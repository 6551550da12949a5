package io.quorate.results.run;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.host.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A finished run as it may be shown to everybody: the figures as they are, without where this
 * machine keeps things. The directory of the project becomes {@code .}, of the kernel's command
 * line only the options that affect timings are kept, and the copy has checksums of its own. Its
 * {@link RawForks} are in an archive.
 *
 * <p>Of the user's own hosts it shows the same facts as of this machine, but not how to log in to
 * them. So the values of the options for them go, and so do their directories and addresses, and
 * the errors of failed forks, in which ssh and the members name users and addresses.
 */
public final class RedactedRunCopy {
    private static final Set<String> TEXTS = Set.of("json", "txt");
    private static final Pattern HOME = Pattern.compile("-Dquorate\\.home=([^\\s\"]+)");
    private static final Pattern RUN =
            Pattern.compile("-Dquorate\\.run=([^\"]+?)[/\\\\]+results[/\\\\]+runs[/\\\\]");
    private static final Pattern COMMAND_LINE =
            Pattern.compile("(command_line(?:\" : \"| {2,}))([^\"\n]*)");
    private static final String IN_QUOTES = "(?:[^\"\\\\]|\\\\.)*+";
    private static final Pattern LOGIN = Pattern
            .compile("(\"--(?:hosts|hosts-dir|hosts-java|ssh-config|ssh-option)(?:=|\", \"))"
                    + IN_QUOTES);
    private static final Pattern REASON = Pattern.compile("(\"reason\" : \")" + IN_QUOTES);
    /** The same reason in {@link RunJournal.FailedFork#note}, where it can have several lines. */
    private static final Pattern NOTED_REASON =
            Pattern.compile("(?s)(note: a fork of .*? failed \\().*?(?=\\) and was repeated)");
    private static final Pattern ADDRESS = Pattern.compile("(on the PATH of )[^\\s;]+");
    /** Other devices can name a server and a path, as those of NFS do. */
    private static final Pattern LOCAL_DEVICE = Pattern.compile("/dev/.*|\\w+");
    private static final String HIDDEN = "not-published";
    private static final Set<String> TIMING = Set.of("clocksource", "idle", "intel_idle.max_cstate",
            "intel_pstate", "isolcpus", "mitigations", "nohz_full", "nosmt", "preempt",
            "processor.max_cstate", "psi", "rcu_nocbs", "transparent_hugepage", "tsc");

    private RedactedRunCopy() {
    }

    /**
     * Copies a run to {@code to} without local paths, such as the project directory {@code home}.
     *
     * @param run  a finished run
     * @param to   its new folder, which must not exist
     * @param home the project's directory on this machine
     * @throws ResultsException naming the folder, if it can't be written
     */
    public static void copy(final RecordedRun run, final Path to, final Path home) {
        final Path from = run.path();
        final Path next = to.resolveSibling(to.getFileName() + ".next");
        try {
            ForkOutputMerger.deleteTree(next);             // of a publication that was killed
            copyAll(from, next, homes(from, home));
            if (!run.environment().hosts().isEmpty()) {
                hideLogins(next);
            }
            ForkOutputMerger.deleteTree(next.resolve(RunPart.PARTS));
            RawForks.pack(next);
            Checksums.write(next);
            Files.move(next, to);
        } catch (final IOException e) {
            throw new ResultsException("cannot publish " + from + " in " + to + ": "
                    + Json.reason(e), e);
        } finally {
            ForkOutputMerger.deleteTree(next);
        }
    }

    private static void hideLogins(final Path copy) throws IOException {
        hide(LOGIN, copy.resolve(RunInfo.FILE));
        hide(REASON, copy.resolve("journal.json"));
        ForkOutputMerger.deleteTree(copy.resolve("broken"));
        try (Stream<Path> files = Files.list(copy)) {
            for (final Path table : files.filter(each -> each.toString().endsWith(".txt"))
                    .toList()) {
                hide(NOTED_REASON, table);
                hide(ADDRESS, table);
            }
        }
        hideDirectories(copy);
    }

    private static void hideDirectories(final Path copy) {
        final Environment all = Environment.read(copy);
        all.withHosts(all.hosts().stream().map(RedactedRunCopy::withoutDirectory).toList())
                .write(copy);
    }

    private static Environment withoutDirectory(final Environment host) {
        final Map<String, Map<String, String>> sections = new LinkedHashMap<>(host.sections());
        sections.computeIfPresent("log_directory", (section, facts) -> {
            final Map<String, String> shown = new LinkedHashMap<>(facts);
            shown.replace("path", HIDDEN);
            shown.computeIfPresent("device",
                    (key, device) -> LOCAL_DEVICE.matcher(device).matches() ? device : HIDDEN);
            return shown;
        });
        return new Environment(sections);
    }

    private static void hide(final Pattern value, final Path file) throws IOException {
        if (Files.exists(file)) {
            AtomicFileWriter.replace(file,
                    value.matcher(Files.readString(file)).replaceAll("$1" + HIDDEN));
        }
    }

    /**
     * Returns the project directories to hide: the one in which the run was made, and {@code home}.
     */
    private static List<String> homes(final Path run, final Path home) throws IOException {
        final Matcher maker = HOME.matcher(Files.readString(run.resolve("env.json")));
        final String here = home.toAbsolutePath().normalize().toString();
        if (maker.find()) {
            return List.of(maker.group(1), here);
        }
        final Path jmh = run.resolve("jmh.json");        // each fork is told its folder
        final Matcher fork = RUN.matcher(Files.exists(jmh) ? Files.readString(jmh) : "");
        return fork.find() ? List.of(fork.group(1), here) : List.of(here);
    }

    private static void copyAll(final Path from, final Path to, final List<String> homes)
            throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (final Path file : tree.sorted().toList()) {
                copyOne(file, to.resolve(from.relativize(file).toString()), homes);
            }
        }
    }

    private static void copyOne(final Path file, final Path to, final List<String> homes)
            throws IOException {
        final String name = file.getFileName().toString();
        if (name.matches("report.*\\.(html|svg)") || name.equals(RunFolder.LOG)) {
            return;                          // those are made again, and the log is full of paths
        }
        if (TEXTS.contains(name.substring(name.lastIndexOf('.') + 1))) {
            AtomicFileWriter.replace(to, shown(Files.readString(file), homes));
        } else {
            Files.copy(file, to);
        }
    }

    /** A text without the local paths in it. */
    static String shown(final String text, final List<String> homes) {
        String homeless = text;
        for (final String home : homes) {
            final String plain = home.replace("\\\\", "\\");   // JSON doubles a backslash
            homeless = homeless.replace(plain.replace("\\", "\\\\"), ".").replace(plain, ".");
        }
        return COMMAND_LINE.matcher(homeless).replaceAll(line ->
                Matcher.quoteReplacement(line.group(1) + timing(line.group(2))));
    }

    private static String timing(final String commandLine) {
        final List<String> words = Arrays.asList(commandLine.split(" ", -1));
        return words.stream().filter(word -> TIMING.contains(word.replaceFirst("=.*", "")))
                .collect(Collectors.joining(" "));
    }
}
