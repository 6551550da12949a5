package counter;

import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.Query;
import io.quorate.typed.RefusedException;
import io.quorate.typed.TypedClient;
import io.quorate.typed.TypedStateMachine;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletionException;

/** A cluster that counts. Arguments: a member's number or "found", then each member's address. */
public final class Counter extends TypedStateMachine {
    record Add(long amount) implements Command<Long> {}

    record Get() implements Query<Long> {}

    private long count;

    Counter() {
        super(Codec.records());
        onCommand(Add.class, this::apply);
        onQuery(Get.class, get -> count);
        onSnapshot(Long.class, () -> count, saved -> count = saved);
    }

    private long apply(Add add) {
        if (add.amount() < 0) {
            throw new RefusedException("this counter only counts up");
        }
        count += add.amount();
        return count;
    }

    public static void main(String[] args) throws InterruptedException {
        ClusterConfig cluster = ClusterConfig.of(1, Arrays.copyOfRange(args, 1, args.length));
        if (args[0].equals("found")) {
            try (QuorateClient client = QuorateClient.connect(cluster)) {
                client.found().join();
            }
            return;
        }
        NodeConfig config =
                cluster.node(Integer.parseInt(args[0])).directory(Path.of("data", args[0])).build();
        try (RaftNode node = RaftNode.launch(config, new Counter());
                TypedClient client = TypedClient.connect(cluster, Codec.records())) {
            while (node.isRunning()) {
                try {
                    long count = client.submit(new Add(1)).join();
                    System.out.println(count + ", led by member " + node.leaderId());
                } catch (CompletionException e) {        // such as no leader for 30 s
                    System.out.println(e.getCause().getMessage());
                }
                Thread.sleep(500);
            }
        }
    }
}
