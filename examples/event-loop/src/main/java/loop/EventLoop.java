package loop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Reply;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** Three members and their client on one thread: the application's own loop runs them all. */
public final class EventLoop {
    private static final int COMMANDS = 1000;

    private int answers;
    private String last;

    private void run(Map<Integer, RaftNode> nodes, QuorateClient client) {
        client.submit("add one".getBytes(UTF_8), reply -> onReply(client, reply));
        IdleStrategy idle = new BackoffIdleStrategy();
        while (answers < COMMANDS) {
            int work = client.doWork();
            for (RaftNode node : nodes.values()) {
                work += node.doWork();
            }
            idle.idle(work);                     // the application's own work goes here, too
        }
        System.out.println("counted to " + last);
    }

    private void onReply(QuorateClient client, Reply reply) {
        if (reply.outcome() != Outcome.COMMITTED) {      // a handler gets the failures too
            System.err.println("a command has ended as " + reply.outcome());
            answers = COMMANDS;
            return;
        }
        last = reply.text();
        if (++answers < COMMANDS) {
            client.submit("add one".getBytes(UTF_8), next -> onReply(client, next));
        }
    }

    public static void main(String[] args) {
        Map<Integer, RaftNode> nodes = new HashMap<>();
        for (int id = 1; id <= 3; id++) {
            NodeConfigBuilder config = NodeConfig.builder().cluster(3).self(id)
                    .storage("memory", Durability.MEMORY).transport("loopback")
                    .threading(Threading.INLINE).member(1, "").member(2, "").member(3, "");
            long[] count = new long[1];
            nodes.put(id, RaftNode.launch(config.build(),
                    (index, command, offset, length, reply) -> reply.putLongAscii(0, ++count[0])));
        }
        try (QuorateClient client = QuorateClient.builder(3).inline().connect(nodes)) {
            new EventLoop().run(nodes, client);
        }
        nodes.values().forEach(RaftNode::close);
    }
}
