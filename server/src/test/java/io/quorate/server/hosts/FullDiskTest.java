package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.Caller;
import io.quorate.node.NodeConfig;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.Durability;
import io.quorate.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The disk of a running member fills up, after {@code cp} has shared the blocks of its files. */
@Tag("long")
class FullDiskTest {
    @ParameterizedTest
    @CsvSource({"ext4, mapped, PAGE_CACHE", "ext4, chronicle, FSYNC", "btrfs, mapped, PAGE_CACHE",
        "btrfs, mapped, FSYNC", "btrfs, chronicle, PAGE_CACHE", "btrfs, chronicle, FSYNC",
        "xfs, mapped, PAGE_CACHE", "xfs, mapped, FSYNC", "xfs, chronicle, PAGE_CACHE",
        "xfs, chronicle, FSYNC"})
    void theMemberGoesOnThenStopsWithAnErrorAndLosesNothing(final String fileSystem,
            final String storage, final Durability durability, @TempDir final Path directory) {
        try (Sandbox host = new Sandbox(directory)) {
            host.mountDisk(fileSystem);

            host.run("exec " + Sandbox.java(Member.class) + " " + storage + " " + durability);
        }
    }

    static final class Member {
        private static final Duration TIMEOUT = Duration.ofSeconds(60);
        private static final int WRITES_ON_A_FULL_DISK = 20;

        private Member() {
        }

        public static void main(final String[] args) throws IOException {
            final NodeConfig config = NodeConfig.builder().cluster(7).self(1).member(1, "")
                    .transport("loopback").storage(args[0], Durability.valueOf(args[1]))
                    .directory(Path.of("disk/data")).set("segment", "1MiB")
                    .set("max-command", "64KiB").set("snapshot.entries", "0").bootstrap(true)
                    .build();
            final int acknowledged = writeUntilItStops(config);
            Files.delete(Path.of("disk/filler"));
            shell("sync -f disk");
            try (RaftNode node = launch(config); Caller caller = node.caller()) {
                final String value = KeyValue.text(
                        caller.read(ReadLevel.LINEARIZABLE, KeyValue.get("key"), TIMEOUT).bytes());
                assertTrue(Integer.parseInt(value.strip()) >= acknowledged, value);
            }
        }

        private static RaftNode launch(final NodeConfig config) {
            final RaftNode node = RaftNode.launch(config, new KeyValueMachine(), failure -> {});
            Sandbox.await(() -> "leadership", () -> node.role() == Role.LEADER);
            return node;
        }

        /** Returns the last value that was acknowledged. */
        private static int writeUntilItStops(final NodeConfig config) throws IOException {
            try (RaftNode node = launch(config); Caller caller = node.caller()) {
                assertTrue(put(caller, 0));
                shell("sync -f disk; cp -a disk/data disk/copy");
                fillDisk();
                int value = 0;
                while (put(caller, value + 1)) {
                    if (++value == WRITES_ON_A_FULL_DISK) {
                        shell("cp -a disk/data/log disk/copy-2");
                        fillDisk();                      // takes what is left of the reserve
                    }
                }
                Sandbox.await(() -> "a failure", () -> node.failure() != null);
                final String failure = node.failure().getMessage();
                assertTrue(failure.startsWith("the disk is full: "), failure);
                assertTrue(value >= WRITES_ON_A_FULL_DISK, value + " writes, then " + failure);
                return value;
            }
        }

        /** Repeats a command that the log has no room for yet. */
        private static boolean put(final Caller caller, final int value) {
            final byte[] command = KeyValue.put("key", value + " ".repeat(200));
            Reply reply = caller.call(command, TIMEOUT);
            while (reply.outcome() == Outcome.BACK_PRESSURED) {
                reply = caller.call(command, TIMEOUT);
            }
            return reply.outcome() == Outcome.COMMITTED;
        }

        private static void fillDisk() throws IOException {
            shell("for size in 1M 4k 4k; do sync -f disk;"
                    + " dd if=/dev/zero of=disk/filler bs=$size oflag=append conv=notrunc; done");
        }

        private static void shell(final String script) throws IOException {
            Sandbox.Result.of(
                    new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start());
        }
    }
}
