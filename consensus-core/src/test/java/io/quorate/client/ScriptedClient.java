package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** A client in virtual time, with replies from the test instead of a cluster. */
abstract class ScriptedClient {
    static final long MS = 1_000_000;
    private static final int BODY = ClientReply.bodyOffset();

    final ScriptedChannel script = new ScriptedChannel();
    final List<String> outcomes = new ArrayList<>();
    long nowNs;
    long sessionTimeoutMs = 60_000;
    ClusterConnection client = connect(true);
    private int submitted;

    ClusterConnection connect(final boolean retriesOverload) {
        return new ClusterConnection(script, settings(retriesOverload), nowNs);
    }

    static ClientSettings settings(final boolean retriesOverload) {
        return new ClientSettings(7, Map.of(1, "", 2, "", 3, ""), 4, 30_000 * MS,
                1_000 * MS, 10 * MS, Duration.ofMinutes(1).toNanos(),
                Duration.ofMinutes(30).toNanos(), retriesOverload);
    }

    /** The usual settings, for a client that is given those members. */
    static ClientSettings settings(final Map<Integer, String> members) {
        return new ClientSettings(7, members, 4, 30_000 * MS, 1_000 * MS, 10 * MS,
                Duration.ofMinutes(1).toNanos(), Duration.ofMinutes(30).toNanos(), true);
    }

    void submit() {
        final int number = ++submitted;
        client.add(new Call(CallKind.COMMAND, 0, new byte[1], nowNs + 30_000 * MS,
                (call, outcome, reply) ->
                        outcomes.add(number + " " + outcome)));
    }

    /**
     * Replies to the request at that place of {@link ScriptedChannel#said}, and runs the client.
     */
    void reply(final int place, final Outcome outcome, final int leader,
            final long index) {
        final ClientReply reply = ClientReply.allocated().outcome(outcome.code(), leader)
                .correlation(script.correlations.get(place)).index(index);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[BODY + 12]);
        frame.putBytes(0, reply.buffer(), 0, BODY);
        frame.putLong(BODY, sessionTimeoutMs, ByteOrder.LITTLE_ENDIAN);
        frame.putInt(BODY + 8, 1024, ByteOrder.LITTLE_ENDIAN);
        script.replies.add(frame);
        run();
    }

    void run() {
        client.doWork(nowNs);
    }

    void pass(final long ms) {
        nowNs += ms * MS;
        run();
    }

    /** Lets the response timeout pass, and answers the keep-alive that member 3 gets. */
    void timeOutAndProbe(final int leader) {
        pass(1_001);
        final int last = script.said.size() - 1;
        assertEquals("3: kind 4", script.said.get(last));
        reply(last, Outcome.COMMITTED, leader, 18);
    }

    /** The requests since the last call of this method. */
    List<String> said() {
        final List<String> all = List.copyOf(script.said);
        script.said.clear();
        script.correlations.clear();
        return all;
    }

    void open(final int leader) {
        submit();
        run();
        assertEquals(List.of("1: kind 1"), script.said);
        reply(0, Outcome.NOT_LEADER, leader, 0);
        reply(1, Outcome.COMMITTED, leader, 17);
        assertEquals(List.of("1: kind 1", leader + ": kind 1", leader + ": 1/1 of 17"), soFar());
    }

    List<String> soFar() {
        return List.copyOf(script.said);
    }
}
