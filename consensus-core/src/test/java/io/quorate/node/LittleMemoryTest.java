package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.JvmFlags;
import io.quorate.port.Durability;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A JVM that grants less direct memory than a member takes says so at its start. */
@Tag("ci")
class LittleMemoryTest {
    @Test
    void aMemberThatTheJvmHasNoMemoryForIsRefusedWithTheOptionToRaise() throws Exception {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        command.addAll(List.of("-XX:MaxDirectMemorySize=1m", "-cp",
                System.getProperty("java.class.path"), Member.class.getName()));
        final Process member = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            final String said =
                    new String(member.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(member.waitFor(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS), said);
            assertTrue(said.startsWith("the JVM has too little memory to start this member: "),
                    said);
            assertTrue(said.contains("raise -XX:MaxDirectMemorySize"), said);
        } finally {
            member.destroyForcibly();
        }
    }

    /** A process that starts one. */
    static final class Member {
        private Member() {
        }

        public static void main(final String[] args) {
            try {
                RaftNode.launch(NodeConfig.builder().cluster(1).self(1).member(1, "")
                        .transport("loopback").storage("memory", Durability.MEMORY).build(),
                        (index, sent, offset, length, reply) -> 0).close();
            } catch (final ConfigException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
