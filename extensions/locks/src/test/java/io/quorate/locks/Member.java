package io.quorate.locks;

import io.quorate.internal.abilities.LoggedQueries;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.Timers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Calls a coordinator as its node would, with timers that a test lets expire. */
final class Member implements Timers {
    final Coordinator coordinator;
    final List<Object> woken = new ArrayList<>();
    final Map<Long, Long> timers = new HashMap<>();      // their deadlines
    final UnsafeBuffer reply = new UnsafeBuffer(new byte[1 << 18]);
    private long index = 10;
    private long nowMs;

    /** A member whose cluster is upgraded. */
    Member(final StateMachine service) {
        coordinator = Coordinator.around(service);
        coordinator.useTimers(this);
        coordinator.useWaker(woken::add);
        coordinator.onUpgrade(1);
        pass(1_800_000_000_000L);
    }

    void pass(final long ms) {
        nowMs += ms;
        coordinator.onTime(nowMs);
        new TreeMap<>(timers).forEach((id, deadlineMs) -> {
            if (deadlineMs <= nowMs && cancel(id)) {
                coordinator.onTimer(id);
            }
        });
    }

    /** Takes what the node would restore for a member that replaces {@code crashed}. */
    void takeClockAndTimersOf(final Member crashed) {
        pass(crashed.nowMs - nowMs);
        timers.putAll(crashed.timers);
    }

    byte[] apply(final byte[] command) {
        return Arrays.copyOf(reply.byteArray(),
                coordinator.apply(++index, new UnsafeBuffer(command), 0, command.length, reply));
    }

    CoordinatorResponse apply(final CoordinatorRequest request) {
        return CoordinatorResponse.decode(apply(request.encode()));
    }

    CoordinatorResponse query(final CoordinatorRequest request) {
        final byte[] query = request.encode();
        return CoordinatorResponse.decode(Arrays.copyOf(reply.byteArray(),
                coordinator.query(new UnsafeBuffer(query), 0, query.length, reply)));
    }

    /** Handles a client's read, which the coordinator may want to have in the log. */
    CoordinatorResponse read(final CoordinatorRequest request) {
        final byte[] query = request.encode();
        return coordinator.ability(LoggedQueries.class)
                .isLogged(new UnsafeBuffer(query), 0, query.length) ? apply(request)
                        : query(request);
    }

    /** The topic for which a query waits. */
    Object topicOf(final CoordinatorRequest request) {
        final byte[] query = request.withMs(1).encode();
        return coordinator.waitOf(new UnsafeBuffer(query), 0, query.length).topic();
    }

    long open(final String owner, final long timeoutMs) {
        return apply(CoordinatorRequest.of(Opcode.OPEN).withName(owner)
                .withMs(timeoutMs)).number();
    }

    CoordinatorResponse apply(final Opcode op, final long session, final long number,
            final String name) {
        return apply(CoordinatorRequest.of(op).withSession(session).withNumber(number)
                .withName(name));
    }

    CoordinatorResponse holder(final String name) {
        return query(CoordinatorRequest.of(Opcode.HOLDER).withName(name));
    }

    static List<UnsafeBuffer> recordsOf(final StateMachine machine) {
        final List<UnsafeBuffer> records = new ArrayList<>();
        try (SnapshotView view = machine.snapshot()) {
            boolean isDone = false;
            while (!isDone) {
                isDone = view.write((record, offset, length) -> {
                    final byte[] copy = new byte[length];
                    record.getBytes(offset, copy);
                    records.add(new UnsafeBuffer(copy));
                }, 100);
            }
        }
        return records;
    }

    void restore(final List<UnsafeBuffer> records) {
        coordinator.beginRestore();
        records.forEach(record -> coordinator.restore(record, 0, record.capacity()));
    }

    @Override
    public void schedule(final long id, final long deadlineMs) {
        timers.put(id, deadlineMs);
    }

    @Override
    public void scheduleAfter(final long id, final long delayMs) {
        schedule(id, nowMs + delayMs);
    }

    @Override
    public boolean cancel(final long id) {
        return timers.remove(id) != null;
    }
}
