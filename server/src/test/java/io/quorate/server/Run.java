package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.JvmFlags;
import io.quorate.internal.sockets.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** One run of the command line in this JVM, with its two streams kept apart. */
record Run(int code, String out, String err) {
    static Run of(final String... words) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int code = Main.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
        return new Run(code, out.toString(), err.toString());
    }

    /** Runs {@code quorate client FILE} with words that blanks separate. */
    static Run client(final Path file, final String words) {
        return of(clientWords(file, words.split(" ")));
    }

    /** Runs {@code quorate client FILE}; returns the exit code, a separator, and both streams. */
    static String transcript(final Path file, final String separator, final String... words) {
        final StringWriter printed = new StringWriter();
        final PrintWriter both = new PrintWriter(printed, true);
        return Main.run(both, both, clientWords(file, words)) + separator + printed;
    }

    static String[] clientWords(final Path file, final String... words) {
        return Stream.concat(Stream.of("client", file.toString()), Stream.of(words))
                .toArray(String[]::new);
    }

    /** Builds the command that runs {@code quorate} in another JVM, with those further flags. */
    static List<String> command(final List<String> flags, final String... words) {
        return command(Main.class, flags, words);
    }

    /** Builds the command that runs a main class in another JVM, with those further flags. */
    static List<String> command(final Class<?> main, final List<String> flags,
            final String... words) {
        return Stream.of(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
                JvmFlags.list(), flags,
                List.of("-cp", System.getProperty("java.class.path"), main.getName()),
                List.of(words)).flatMap(List::stream).toList();
    }

    /** Standard output, which must be one line of JSON. */
    JsonNode json() {
        assertEquals(1, out.lines().count(), toString());
        try {
            return new ObjectMapper().readTree(out);
        } catch (final JacksonException e) {
            throw new AssertionError(toString(), e);
        }
    }

    /** Writes the file of a cluster with one member, which keeps its state in memory. */
    static Path fileOfOneMember(final Path directory) throws IOException {
        return Files.writeString(directory.resolve("node.properties"), "cluster.id = "
                + ThreadLocalRandom.current().nextLong(1, 1L << 42) + "\nmember.1 = 127.0.0.1:"
                + FreePorts.find(1).get(0) + "\nstorage = memory\n");
    }
}
