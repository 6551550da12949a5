package views;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.shard.ShardedClient;
import io.quorate.shard.ShardedNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the views of pages in 12 shards, and goes on when one of three members has left. */
public final class PageViews {
    private static NodeConfig config(int member) {
        NodeConfigBuilder config = NodeConfig.builder().cluster(4).self(member)
                .storage("memory", Durability.MEMORY).transport("loopback").set("shards", "12");
        return config.member(1, "").member(2, "").member(3, "").build();
    }

    /** The state machine of one shard: it sees the commands for the pages of this shard only. */
    private static StateMachine views(int shard) {
        Map<String, Integer> views = new HashMap<>();
        return (index, command, offset, length, reply) -> {
            String page = command.getStringWithoutLengthAscii(offset, length);
            return reply.putIntAscii(0, views.merge(page, 1, Integer::sum));
        };
    }

    public static void main(String[] args) {
        List<ShardedNode> nodes = new ArrayList<>();
        for (int member = 1; member <= 3; member++) {
            nodes.add(ShardedNode.launch(config(member), PageViews::views));
        }
        try (ShardedClient client = ShardedClient.connect(config(1))) {
            for (int view = 1; view <= 100; view++) {
                if (view == 50) {
                    nodes.remove(0).close();     // others lead its shards from now on
                }
                byte[] page = ("page-" + view % 10).getBytes(UTF_8);
                String count = client.submit(page, page).join().text();
                System.out.println(new String(page, UTF_8) + " has " + count + " views");
            }
        }
        nodes.forEach(ShardedNode::close);
    }
}
