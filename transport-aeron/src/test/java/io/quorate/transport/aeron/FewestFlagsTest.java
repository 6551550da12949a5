package io.quorate.transport.aeron;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterConfig;
import io.quorate.node.RaftNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with mapped files and its client, over UDP, in a JVM that has only what it asks for. */
@Tag("ci")
class FewestFlagsTest {
    @TempDir
    Path directory;

    @Test
    void mappedFilesAndAeronRunWithTheTwoFlagsThatTheyAskForAndNameAThirdOnce() throws Exception {
        final List<String> told = Stream.of(run(List.of()).split("\\s+"))
                .filter(word -> word.startsWith("--add-opens=")).toList();
        assertEquals(List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens=java.base/java.util.zip=ALL-UNNAMED"), told);

        final String output = run(told);

        assertTrue(output.contains("replied 50000"), output);
        assertEquals(1, output.lines().filter(line -> line.contains(
                "start java with --add-opens=java.base/sun.nio.ch=ALL-UNNAMED")).count(), output);
    }

    private String run(final List<String> flags) throws Exception {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Host.class.getName(),
                directory.toString(), FreePorts.members(1).get(0).address()));
        final Process java = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(java.getInputStream().readAllBytes(), UTF_8);
    }

    /** Arguments: directory and address. */
    static final class Host {
        private Host() {
        }

        public static void main(final String[] args) {
            final ClusterConfig cluster =
                    ClusterConfig.of(1, args[1]).storage("mapped").set("segment", "8MiB");
            try (RaftNode node = RaftNode.launch(
                    cluster.node(1).directory(Path.of(args[0])).bootstrap(true).build(),
                    (index, command, offset, length, reply) -> reply.putIntAscii(0, length));
                    QuorateClient client = QuorateClient.connect(cluster)) {
                System.out.println("replied " + client.submit(new byte[50_000]).join().text());
                node.takeSnapshot();
            }
        }
    }
}
