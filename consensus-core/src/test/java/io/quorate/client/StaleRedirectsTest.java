package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A client reaches the leader whatever the other members say, in virtual time. A cluster is written
 * with one character for each member: one of the constants here, or the id that the member names as
 * leader, with 0 for none. The members never change their minds, and announce no leader.
 */
class StaleRedirectsTest {
    private static final char LEADER = 'L';
    private static final char SILENT = 'S';
    private static final char UNCONNECTED = 'U';
    private static final char GONE = 'G';
    private static final long MS = ScriptedClient.MS;
    private static final long RESPONSE_NS = 1_000 * MS;
    private static final long STEP_NS = 10 * MS;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void noStateOfTheOtherMembersKeepsAClientFromTheLeader(final int size) {
        final List<String> clusters = new ArrayList<>();
        addClusters("", size, clusters);

        assertTrue(clusters.size() >= 5 * size, clusters::toString);
        assertEquals(List.of(), clusters.stream().filter(each -> !findsLeader(each)).toList());
    }

    @Test
    @Tag("long")
    void norDoesAnyStateOfFiveMembers() {
        noStateOfTheOtherMembersKeepsAClientFromTheLeader(5);
    }

    @Test
    void twoFollowersThatNameDifferentSilentMembersDoNotHideTheLeader() {
        assertTrue(findsLeader("3LS5S"));
    }

    private static void addClusters(final String first, final int size, final List<String> all) {
        if (first.length() < size) {
            final String states = "" + LEADER + SILENT + UNCONNECTED + GONE + "012345";
            states.chars().limit(5L + size)
                    .forEach(state -> addClusters(first + (char) state, size, all));
        } else if (count(first, LEADER) == 1 && !hasCycle(first)) {
            all.add(first);
        }
    }

    /** Members cannot name each other in a circle: each would have a later term than the last. */
    private static boolean hasCycle(final String cluster) {
        return cluster.chars().anyMatch(first -> {
            int state = first;
            for (int hops = 0; hops < cluster.length() && namesMember(state); hops++) {
                state = cluster.charAt(state - '1');
            }
            return namesMember(state);
        });
    }

    private static boolean namesMember(final int state) {
        return state >= '1' && state <= '9';
    }

    private static long count(final String cluster, final char state) {
        return cluster.chars().filter(each -> each == state).count();
    }

    /** Only silent members may cost a response timeout; each can be asked twice. */
    private static boolean findsLeader(final String cluster) {
        final ScriptedChannel channel = new ScriptedChannel();
        final ClusterConnection client = connect(cluster, channel);
        final String ofLeader = cluster.indexOf(LEADER) + 1 + ":";
        final long limitNs = RESPONSE_NS * (1 + 2 * count(cluster, SILENT));
        client.add(new Call(CallKind.COMMAND, 0, new byte[1], 2 * limitNs,
                (call, outcome, reply) -> {}));
        for (long nowNs = 0; nowNs < limitNs; nowNs += STEP_NS) {
            client.doWork(nowNs);
            if (channel.said.stream().anyMatch(request -> request.startsWith(ofLeader))) {
                return true;
            }
            channel.answerAll(request -> {
                final char state = cluster.charAt(request.charAt(0) - '1');
                return Character.isDigit(state)
                        ? Reply.of(Outcome.NOT_LEADER, 0, state - '0', new byte[0])
                        : Reply.of(ScriptedChannel.SILENCE, 0, 0, new byte[0]);
            });
        }
        return false;
    }

    private static ClusterConnection connect(final String cluster, final ScriptedChannel channel) {
        final Map<Integer, String> members = new TreeMap<>();
        for (int id = 1; id <= cluster.length(); id++) {
            final char state = cluster.charAt(id - 1);
            members.put(id, "");
            if (state == UNCONNECTED || state == GONE) {
                channel.unconnected.add(id);
            }
            if (state == GONE) {
                channel.gone.add(id);
            }
        }
        final ClientSettings settings = new ClientSettings(7, members, 4, 30_000 * MS, RESPONSE_NS,
                10 * MS, 60_000 * MS, 1_800_000 * MS, true);
        return new ClusterConnection(channel, settings, 0);
    }
}
