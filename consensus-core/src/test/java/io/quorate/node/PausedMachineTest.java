package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.Await;
import io.quorate.internal.os.BareMetalDetector;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.raft.Role;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader whose two clocks stand still while it does not run, as on a paused KVM machine. */
class PausedMachineTest {
    private static final long CLUSTER = 3703;
    private static final int CYCLES = 5;

    private final List<Machine> machines = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();

    /** A member whose time passes only while it runs. */
    private final class Machine {
        private final RaftNode node;
        private final Submitter submitter;
        private long nowMs;

        Machine(final int id, final boolean isClockTrusted) {
            node = RaftNode.launch(NodeConfig.builder().cluster(CLUSTER).self(id).member(1, "")
                    .member(2, "").member(3, "").transport("loopback").set("storage", "memory")
                    .set("threading", "inline").set("seed", Integer.toString(id))
                    .set("promise", "500ms")
                    .set("lease.trust-clock", Boolean.toString(isClockTrusted)).build(),
                    new KeyValueMachine(), NodeParts.standard().clocks(
                            new Clocks(() -> TimeUnit.MILLISECONDS.toNanos(nowMs), () -> nowMs)));
            submitter = node.submitter(1);
        }

        void runForAMillisecond() {
            nowMs++;
            node.doWork();
            submitter.poll(answer -> outcomes.add(answer.outcome()), 1);
        }
    }

    @AfterEach
    void closeAll() {
        machines.forEach(machine -> machine.node.close());
    }

    private static void run(final List<Machine> running, final BooleanSupplier isDone) {
        Await.until("the members", () -> {
            running.forEach(Machine::runForAMillisecond);
            return isDone.getAsBoolean();
        });
    }

    private Machine awaitLeaderAmong(final List<Machine> running) {
        run(running, () -> running.stream().anyMatch(each -> each.node.role() == Role.LEADER));
        return running.stream().filter(each -> each.node.role() == Role.LEADER).findFirst()
                .orElseThrow();
    }

    private static void readUnderLease(final Machine machine) {
        final byte[] query = KeyValue.get("key");
        assertEquals(Outcome.ACCEPTED, machine.submitter.read(ReadLevel.LEASE, 1,
                new UnsafeBuffer(query), 0, query.length));
    }

    /** With a trusted clock the old value is returned, which is why none is trusted by default. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatWakesCutOffAnswersALeaseReadOnlyIfItsClockIsTrusted(final boolean isTrusted) {
        assumeFalse(BareMetalDetector.isProven(Path.of("/")), "this host is no virtual machine");
        for (int id = 1; id <= 3; id++) {
            machines.add(new Machine(id, isTrusted));
        }
        final Machine leader = awaitLeaderAmong(machines);
        readUnderLease(leader);
        run(machines, () -> outcomes.contains(Outcome.ANSWERED));
        outcomes.clear();

        readUnderLease(leader);              // the others may have moved on for any time by now
        for (int cycle = 0; cycle < CYCLES; cycle++) {
            leader.runForAMillisecond();
        }

        assertEquals(isTrusted ? List.of(Outcome.ANSWERED) : List.of(), outcomes);
    }
}
