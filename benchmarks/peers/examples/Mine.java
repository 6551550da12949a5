import java.util.Arrays;
import java.util.Scanner;

/**
 * A system of your own for {@code quorate peers --program}. Its three "nodes" are counters in
 * memory, so replace them. It gets orders as lines on its standard input, and answers on its
 * standard output; standard error goes to a log that is shown if something fails.
 *
 * <pre>
 *   start NODES DIRECTORY DURABILITY HEARTBEAT_MS TIMEOUT_MS
 *                           start the nodes: page-cache, fsync or memory    ok
 *   command NUMBER BASE64   have the bytes committed and applied            done NUMBER
 *   kill NODE               kill that node, as kill -9 does                 ok
 *   restart NODE            start it again on what it had stored            ok
 *   applied                 count the commands that the leader applied      applied N
 *   end of input            end all nodes, and exit
 * </pre>
 *
 * <p>Nodes are 0, 1 and 2. Print {@code leader NODE} whenever another node leads, the first one
 * included. Commands may be answered in any order.
 * A command that was under way in a killed leader may stay without an answer; one that
 * was answered must never be lost.
 */
public final class Mine {
    private static final long[] APPLIED = new long[3];
    private static final boolean[] ALIVE = new boolean[3];
    private static int leader = -1;

    private Mine() {
    }

    public static void main(final String[] arguments) {
        final Scanner orders = new Scanner(System.in);
        while (orders.hasNextLine()) {
            final String[] words = orders.nextLine().split(" ");
            switch (words[0]) {
                case "start" -> {
                    Arrays.fill(ALIVE, true);
                    System.out.println("ok");
                    elect();
                }
                case "command" -> {
                    for (int node = 0; node < 3; node++) {
                        APPLIED[node] += ALIVE[node] ? 1 : 0;
                    }
                    System.out.println("done " + words[1]);
                }
                case "kill" -> {
                    ALIVE[Integer.parseInt(words[1])] = false;
                    System.out.println("ok");
                    elect();
                }
                case "restart" -> {
                    final int node = Integer.parseInt(words[1]);
                    APPLIED[node] = APPLIED[leader];
                    ALIVE[node] = true;
                    System.out.println("ok");
                }
                case "applied" -> System.out.println("applied " + APPLIED[leader]);
                default -> throw new IllegalArgumentException(words[0]);
            }
        }
    }

    private static void elect() {
        while (leader < 0 || !ALIVE[leader]) {
            leader = (leader + 1) % 3;
        }
        System.out.println("leader " + leader);
    }
}
