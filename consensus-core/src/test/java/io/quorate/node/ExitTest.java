package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.JvmFlags;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that is ended by the node's own thread, while a shutdown hook closes the node. */
@Tag("ci")
class ExitTest {
    private static final int CODE = 7;

    @ParameterizedTest
    @ValueSource(strings = {"handler", "state machine"})
    void aProcessEndsThoughTheNodesThreadHasAskedForItAndAHookClosesTheNode(final String where)
            throws Exception {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"),
                Service.class.getName(), where));
        final Process service = new ProcessBuilder(command).inheritIO().start();
        try {
            assertTrue(service.waitFor(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                    "it never ends");
            assertEquals(CODE, service.exitValue());
        } finally {
            service.destroyForcibly();
        }
    }

    /** A service that ends its process, in order to be started again. */
    static final class Service {
        private Service() {
        }

        public static void main(final String[] args) {
            final boolean isByHandler = args[0].equals("handler");
            final StateMachine machine = (index, command, offset, length, reply) -> {
                if (!isByHandler) {
                    System.exit(CODE);
                }
                throw new IllegalStateException("a bug");
            };
            final ErrorHandler onFailure = failure -> System.exit(CODE);
            final RaftNode node = RaftNode.launch(NodeConfig.builder().cluster(1).self(1)
                    .member(1, "").transport("loopback").storage("memory", Durability.MEMORY)
                    .build(), machine, onFailure);
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            try (Caller caller = node.caller()) {
                while (caller.call(new byte[1], Await.TIMEOUT).outcome() == Outcome.NOT_LEADER) {
                    Thread.onSpinWait();
                }
            }
        }
    }
}
