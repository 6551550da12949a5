package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.port.Durability;
import io.quorate.raft.ChangeState;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two more members are listed in the file of a standalone node, and all three are started. */
class GrowingByHandTest {
    private static final Duration CALL = Duration.ofSeconds(30);

    @TempDir
    Path home;

    private final List<RaftNode> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(RaftNode::close);
    }

    private RaftNode start(final int id, final int members) {
        final NodeConfigBuilder builder = NodeConfig.builder().cluster(7703).self(id)
                .transport("loopback").bootstrap(true).storage("mapped", Durability.PAGE_CACHE)
                .directory(home.resolve("" + id)).set("segment", "1MiB");
        for (int member = 1; member <= members; member++) {
            builder.member(member, "");
        }
        final RaftNode node = RaftNode.launch(builder.build(), new KeyValueMachine());
        nodes.add(node);
        return node;
    }

    private static void await(final String what, final BooleanSupplier isSo) {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!isSo.getAsBoolean()) {
            assertTrue(System.nanoTime() - endNs < 0, "no " + what);
            Thread.onSpinWait();
        }
    }

    /** Refused while the leader's own first entries are not committed. */
    private static boolean changes(final RaftNode leader) {
        final MembershipView now = leader.membership();
        return leader.change(MembershipChange.of(now.configuration(), now.index())
                .add(2, MemberRole.VOTER, "").add(3, MemberRole.VOTER, "")).join()
                .state() == ChangeState.DONE;
    }

    @Test
    void theNewOnesFoundNoClusterSayWhatToDoAndGetAllDataOnceTheyAreAdded() {
        final RaftNode standalone = start(1, 1);
        await("members in the log, which replace those of the file",
                () -> standalone.role() == Role.LEADER && standalone.membership().index() > 0);
        try (Caller caller = standalone.caller()) {
            assertEquals(Outcome.COMMITTED,
                    caller.call(KeyValue.put("old", "data"), CALL).outcome());
        }
        standalone.close();
        final RaftNode first = start(1, 3);
        final RaftNode second = start(2, 3);
        final RaftNode third = start(3, 3);
        await("word of what to do",
                () -> second.explain().toString()
                        .contains("if it is new, \"members add 2"));
        assertFalse(second.role() == Role.LEADER || third.role() == Role.LEADER);
        await("leader", () -> first.role() == Role.LEADER);

        await("end of the change", () -> changes(first));
        try (Caller caller = third.caller()) {
            assertEquals("data", KeyValue.text(
                    caller.read(ReadLevel.LINEARIZABLE, KeyValue.get("old"), CALL).bytes()));
        }
    }
}
