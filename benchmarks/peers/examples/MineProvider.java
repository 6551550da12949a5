import io.quorate.peers.Peer;
import io.quorate.peers.PeerConfig;
import io.quorate.peers.PeerProvider;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * A system of your own for {@code quorate peers --peer}. Its nodes are counters in memory, so
 * replace them. With {@code QUORATE} as the directory of the checkout:
 *
 * <pre>
 *   $QUORATE/quorate peers --help                            # builds quorate-peers.jar
 *   mkdir -p classes/META-INF/services
 *   echo MineProvider &gt; classes/META-INF/services/io.quorate.peers.PeerProvider
 *   javac -cp $QUORATE/benchmarks/peers/target/quorate-peers.jar -d classes MineProvider.java
 *   jar --create --file mine.jar -C classes .
 *   $QUORATE/quorate peers --only quorate --peer mine.jar
 * </pre>
 *
 * <p>All that the jar needs must be in it. Override {@code way()} to say how commands reach your
 * leader: by a client, as here, by calls in the leader's process, or by a client to processes. The
 * table compares the system with Quorate used in the same way.
 */
public class MineProvider implements PeerProvider {
    @Override
    public String name() {
        return "mine-in-java";
    }

    @Override
    public Peer start(final PeerConfig config) {         // three nodes and a client
        return new Mine();
    }

    private static final class Mine implements Peer {
        private final long[] applied = new long[NODES];
        private final boolean[] isAlive = {true, true, true};
        private final Deque<Long> committed = new ArrayDeque<>();
        private int leader;

        @Override
        public boolean send(final DirectBuffer command, final int offset, final int length) {
            for (int node = 0; node < NODES; node++) {
                applied[node] += isAlive[node] ? 1 : 0;
            }
            return committed.add(command.getLong(offset));   // it begins with its number
        }

        @Override
        public void poll(final LongConsumer onAnswer) {      // in the order of the numbers
            while (!committed.isEmpty()) {
                onAnswer.accept(committed.remove());
            }
        }

        @Override
        public int leader() {                                // -1 while there is none
            return leader;
        }

        @Override
        public void kill(final int node) {
            isAlive[node] = false;
            while (!isAlive[leader]) {
                leader = (leader + 1) % NODES;
            }
        }

        @Override
        public void restart(final int node) {
            applied[node] = applied[leader];
            isAlive[node] = true;
        }

        @Override
        public long applied() {                              // commands, by the leader
            return applied[leader];
        }

        @Override
        public void close() {
            // ends the nodes and the client
        }
    }
}
