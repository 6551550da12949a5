package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.JvmFlags;
import io.quorate.node.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/operate/security.md work, and the tests that back its promises exist. */
class SecurityPageTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");
    private static final List<String> MODULES =
            List.of("consensus-core", "transport-aeron", "transport-tcp", "server", "benchmarks");

    private static String page() throws IOException {
        return Files.readString(ROOT.resolve("docs/operate/security.md"));
    }

    @Test
    void eachPromiseNamesATestThatExists() throws IOException {
        final Map<String, Path> sources = new HashMap<>();
        for (final String module : MODULES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
                files.forEach(file -> sources.put(file.getFileName().toString(), file));
            }
        }
        final List<String> rows = page().lines()
                .dropWhile(line -> !line.equals("## What is protected")).skip(1)
                .takeWhile(line -> !line.startsWith("#")).filter(line -> line.startsWith("- "))
                .toList();

        assertTrue(rows.size() >= 10, "the list has " + rows.size() + " items");
        for (final String row : rows) {
            final List<MatchResult> named = TEST.matcher(row).results().toList();
            assertFalse(named.isEmpty(), row);
            for (final MatchResult test : named) {
                final Path source = sources.get(test.group(1) + ".java");
                assertTrue(source != null
                        && Files.readString(source).contains("void " + test.group(2) + "("), row);
            }
        }
    }

    /** Runs them as they stand, in the archive's layout, with free ports and these classes. */
    @Test
    @Tag("long")
    void theFiveCommandsStartAClusterThatTakesAWrite(@TempDir final Path home) throws Exception {
        final List<Integer> ports = FreePorts.find(3);
        Files.createDirectory(home.resolve("conf"));
        final Path launcher = Files.createDirectory(home.resolve("bin")).resolve("quorate");
        for (int id = 1; id <= 3; id++) {
            final String name = "cluster-" + id + ".properties";
            Files.writeString(home.resolve("conf").resolve(name), Pattern.compile(":900(\\d)\\b")
                    .matcher(Files.readString(ROOT.resolve("examples").resolve(name)))
                    .replaceAll(port -> ":" + ports.get(Integer.parseInt(port.group(1)) - 1)));
        }
        Files.writeString(launcher, "#!/bin/sh\n"
                + "exec '" + System.getProperty("java.home") + "/bin/java' "
                + String.join(" ", JvmFlags.list()) + " -Xmx256m -cp '"
                + System.getProperty("java.class.path") + "' " + Main.class.getName()
                + " \"$@\"\n");
        assertTrue(launcher.toFile().setExecutable(true));
        final String commands = page().replaceAll("(?s).*?```sh\n(.*?)```.*", "$1");
        assertEquals(5, commands.lines().filter(line -> !line.startsWith(" ")).count());

        final Process shell = new ProcessBuilder("bash", "-ec",
                "trap 'kill $(jobs -p); wait' EXIT\n"
                        + commands + "bin/quorate client alice.properties get greeting"
                        + " --timeout 2m > greeting\n")
                .directory(home.toFile()).redirectErrorStream(true)
                .redirectOutput(home.resolve("printed").toFile()).start();
        try {
            assertTrue(shell.waitFor(5, TimeUnit.MINUTES), "the commands did not end");
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }

        assertEquals(0, shell.exitValue(), Files.readString(home.resolve("printed")));
        assertEquals("hello\n", Files.readString(home.resolve("greeting")));
        assertTrue(Files.readString(home.resolve("alice.properties")).contains("alice.key"));
    }
}
