package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.process.Host;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The script {@code bin/quorate} of the server that this checkout has built, on a host's JDK. */
record ServerLauncher(Host host, List<String> command) {
    /**
     * Returns the launcher once it has made its archive of classes.
     *
     * @param archive {@code on} or {@code off}: whether its processes use that archive
     */
    static ServerLauncher prepared(final Host host, final String archive) {
        if (host.find("sh").isEmpty()) {
            throw new BadInputException("this benchmark measures the launcher bin/quorate, which"
                    + " needs the program sh; run it on Linux or macOS");
        }
        final Path server = host
                .copyOf(Path.of(System.getProperty("quorate.home", ""), "server/target/quorate"));
        final ServerLauncher launcher = new ServerLauncher(host, List.of("env",
                "QUORATE_CLASS_ARCHIVE=" + archive,
                "JAVA_HOME=" + host.call(() -> System.getProperty("java.home")),
                "sh", server.resolve("bin/quorate").toString()));
        launcher.run("--prepare");
        return launcher;
    }

    /** Runs it with these arguments until it ends, and throws if it has failed. */
    void run(final String... words) {
        try {
            final Process process = host.start(
                    new ProcessBuilder(Stream.concat(command.stream(), Stream.of(words)).toList())
                            .redirectErrorStream(true));
            final String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("quorate " + words[0] + " failed: " + said);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run quorate " + words[0], e);
        }
    }
}
