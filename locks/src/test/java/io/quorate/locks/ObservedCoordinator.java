package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.kv.KeyValue;
import io.quorate.locks.protocol.Op;
import io.quorate.locks.protocol.Request;
import io.quorate.locks.protocol.Response;
import io.quorate.locks.protocol.Status;
import io.quorate.port.BatchListener;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.SenderListener;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A member's coordinator, which shows the rules each entry's effect when it is first applied. */
final class ObservedCoordinator extends ForwardingStateMachine implements BatchListener {
    private final LockRules rules;
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[1024]);

    ObservedCoordinator(final LockRules rules) {
        super(Coordinator.create());
        this.rules = rules;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final Request request = Request.decode(command, offset, length);
        if (request.op() == Op.OWNER_DIED) {             // the simulation sends it as a client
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
            if (request.op() == Op.WRITE && Response.decode(bytes).status() == Status.OK) {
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
            final byte[] query = Request.of(Op.HOLDER).withName(name).encode();
            final int length = machine.query(new UnsafeBuffer(query), 0, query.length, answer);
            final Response holder = Response.decode(Arrays.copyOf(answer.byteArray(), length));
            rules.onHolder(name, new Holder(holder.text(), holder.number()));
        }
    }
}
