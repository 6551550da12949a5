package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;

/** The example provider, compiled and packed as its comment says. */
@Tag("ci")
class JarPeerTest extends PeerContract {
    JarPeerTest() {
        super(UserSuppliedPeers.of(List.of(jar(Path.of("target", "mine"))), List.of())
                .kinds().get(0));
    }

    static Path jar(final Path directory) {
        final Path source = Path.of("examples", "MineProvider.java");
        final Path classes = directory.resolve("classes");
        final Path jar = classes.resolveSibling("mine.jar").toAbsolutePath();
        try {
            Files.writeString(Files.createDirectories(classes.resolve("META-INF/services"))
                    .resolve(PeerProvider.class.getName()), "MineProvider\n");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write into " + classes, e);
        }
        run("javac", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d",
                classes.toString(), source.toString());
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    private static void run(final String tool, final String... arguments) {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow()
                .run(System.out, System.err, arguments), tool);
    }
}
