package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.kv.KeyValue;
import io.quorate.port.BatchListener;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A member's coordinator, which shows the rules each entry's effect when it is first applied. */
final class ObservedCoordinator extends ForwardingStateMachine implements BatchListener {
    private final LockRules rules;
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[1024]);

    ObservedCoordinator(final LockRules rules, final StateMachine coordinator) {
        super(coordinator);
        this.rules = rules;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final CoordinatorRequest request = CoordinatorRequest.decode(command, offset, length);
        // the simulation sends it as a client
        if (request.op() == Opcode.OWNER_DIED) {
            ability(SenderListener.class).onSender(SenderListener.MEMBER);
        }
        final boolean isFirst = rules.isFirstApplyOf(index);
        if (isFirst) {
            showHolders();                               // timers may have expired with this entry
        }
        final int replied = machine.apply(index, command, offset, length, reply);
        if (isFirst) {
            final byte[] bytes = new byte[replied];
            reply.getBytes(0, bytes);
            if (request.op() == Opcode.WRITE && CoordinatorResponse.decode(bytes)
                    .status() == ResponseStatus.OK) {
                final String keyAndValue = new String(request.body(), KeyValue.HEAD_LENGTH,
                        request.body().length - KeyValue.HEAD_LENGTH, UTF_8);
                rules.onWritten(request.name(), request.number(), keyAndValue);
            }
            showHolders();
        }
        return replied;
    }

    @Override
    public void onBatchEnd(final long index) {
        if (rules.isFirstApplyOf(index)) {
            showHolders();
        }
    }

    private void showHolders() {
        for (final String name : LockRules.NAMES) {
            final byte[] query = CoordinatorRequest.of(Opcode.HOLDER).withName(name)
                    .encode();
            final int length = machine.query(new UnsafeBuffer(query), 0, query.length, answer);
            final CoordinatorResponse holder =
                    CoordinatorResponse.decode(Arrays.copyOf(answer.byteArray(), length));
            rules.onHolder(name, new Holder(holder.text(), holder.number()));
        }
    }
}
