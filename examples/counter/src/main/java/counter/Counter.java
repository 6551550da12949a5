package counter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.RaftNode;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One member of a cluster that counts. Arguments: its number, then the address of each member. */
public final class Counter implements StateMachine {
    private long count;

    @Override
    public int apply(long index, DirectBuffer command, int offset, int length,
            MutableDirectBuffer reply) {
        return reply.putLongAscii(0, ++count);
    }

    @Override
    public SnapshotView snapshot() {
        UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        copy.putLong(0, count);
        return SnapshotView.of(copy);
    }

    @Override
    public void beginRestore() {
        count = 0;
    }

    @Override
    public void restore(DirectBuffer record, int offset, int length) {
        count = record.getLong(offset);
    }

    public static void main(String[] args) throws InterruptedException {
        NodeConfigBuilder config = NodeConfig.builder().cluster(1).self(Integer.parseInt(args[0]))
                .directory(Path.of("data", args[0])).bootstrap(true).set("detector.link", "tcp");
        ClientBuilder members = QuorateClient.builder(1).link("tcp");
        for (int id = 1; id < args.length; id++) {
            config.member(id, args[id]);
            members.member(id, args[id]);
        }
        try (RaftNode node = RaftNode.launch(config.build(), new Counter());
                QuorateClient client = members.connect()) {
            while (node.isRunning()) {
                String count = client.submit("add one".getBytes(UTF_8)).join().text();
                System.out.println(count + ", led by member " + node.leaderId());
                Thread.sleep(500);
            }
        }
    }
}
