package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.storage.segment.SimulatedHostRestart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members that promise no more than the page cache are stopped; then their host is restarted, or
 * their directories are brought to another one.
 */
@Tag("ci")
@Timeout(300)
class RestartedHostTest {
    private static final int KEYS = 50;

    @TempDir
    private Path temp;

    private final List<RaftNode> nodes = new ArrayList<>();

    /** As the example has it, but for its network, its durability and the place of its files. */
    private NodeConfig example(final int id, final Path data) throws IOException {
        final Path file = temp.resolve("cluster-" + id + ".properties");
        Files.writeString(file, Files.readString(
                Path.of("..", "examples", "cluster-" + id + ".properties"))
                .replace("data/", data + "/").replaceAll("(?m)^(detector.link|transport).*$", "")
                + "\ntransport = loopback\nstorage = mapped\ndurability = page-cache\n"
                + "bootstrap = true\n");
        return NodeConfig.load(file);
    }

    private void startAll(final Path data) throws IOException {
        for (int id = 1; id <= 3; id++) {
            nodes.add(RaftNode.launch(example(id, data), new KeyValueMachine(1 << 10, 256)));
        }
    }

    @AfterEach
    void stopAll() {
        nodes.forEach(RaftNode::close);
        nodes.clear();
    }

    private Reply ask(final ReadLevel level, final byte[] words) {
        return Await.found("an answer", () -> {
            for (final RaftNode node : nodes) {
                try (Caller caller = node.caller()) {
                    final Duration timeout = Duration.ofSeconds(5);
                    final Reply reply = level == null ? caller.call(words, timeout)
                            : caller.read(level, words, timeout);
                    if (reply.outcome().isDone()) {
                        return reply;
                    }
                }
            }
            return null;
        });
    }

    private void putAll() {
        for (int key = 0; key < KEYS; key++) {
            ask(null, KeyValue.put("key" + key, "value" + key));
        }
    }

    private void assertAllThere() {
        for (int key = 0; key < KEYS; key++) {
            assertEquals("value" + key, KeyValue.text(
                    ask(ReadLevel.LINEARIZABLE, KeyValue.get("key" + key)).bytes()));
        }
    }

    @Test
    void everyKeyIsThereWhenTheHostHasBeenRestarted() throws IOException {
        final Path data = temp.resolve("data");
        startAll(data);
        putAll();
        stopAll();
        for (int id = 1; id <= 3; id++) {
            SimulatedHostRestart.of(data.resolve("cluster-" + id));
        }
        startAll(data);
        assertAllThere();
    }

    @Test
    void aDirectoryThatIsCopiedToAnotherHostOpensThere() throws IOException {
        final Path data = temp.resolve("data");
        startAll(data);
        putAll();
        stopAll();
        final Path elsewhere = temp.resolve("elsewhere");
        copy(data, elsewhere);
        for (int id = 1; id <= 3; id++) {
            SimulatedHostRestart.of(elsewhere.resolve("cluster-" + id));
        }
        startAll(elsewhere);
        assertAllThere();
    }

    private static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : (Iterable<Path>) files::iterator) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
