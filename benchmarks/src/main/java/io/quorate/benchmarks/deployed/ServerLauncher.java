package io.quorate.benchmarks.deployed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The script {@code bin/quorate} of the server that this checkout has built, on this JVM's JDK. */
record ServerLauncher(List<String> command) {
    /**
     * Returns the launcher once it has made its archive of classes.
     *
     * @param archive {@code on} or {@code off}: whether its processes use that archive
     */
    static ServerLauncher prepared(final String archive) throws IOException, InterruptedException {
        final ServerLauncher launcher = new ServerLauncher(List.of("env",
                "QUORATE_CLASS_ARCHIVE=" + archive, "JAVA_HOME=" + System.getProperty("java.home"),
                Path.of(System.getProperty("quorate.home", ""), "server/target/quorate/bin/quorate")
                        .toString()));
        launcher.run("--prepare");
        return launcher;
    }

    /** Runs it with these arguments until it ends, and throws if it has failed. */
    void run(final String... words) throws IOException, InterruptedException {
        final Process process =
                new ProcessBuilder(Stream.concat(command.stream(), Stream.of(words)).toList())
                        .redirectErrorStream(true).start();
        final String said =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("quorate " + words[0] + " failed: " + said);
        }
    }
}
