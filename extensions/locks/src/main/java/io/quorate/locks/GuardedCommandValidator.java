package io.quorate.locks;

import io.quorate.locks.protocol.CoordinatorRequest;
import io.quorate.locks.protocol.Opcode;
import io.quorate.port.CommandValidator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Lets a service validate its commands also if a {@link Condition} has wrapped them. */
record GuardedCommandValidator(CommandValidator service) implements CommandValidator {
    @Override
    public void onStart(final Versions versions, final boolean isAsked) {
        service.onStart(versions, isAsked);
    }

    @Override
    public String refusalOf(final DirectBuffer command, final int offset, final int length) {
        if (!CoordinatorRequest.isOne(command, offset, length)) {
            return service.refusalOf(command, offset, length);
        }
        final CoordinatorRequest request = CoordinatorRequest.decode(command, offset, length);
        return request == null || request.op() != Opcode.GUARDED ? null
                : service.refusalOf(new UnsafeBuffer(request.body()), 0, request.body().length);
    }

    @Override
    public byte[] standInFor(final DirectBuffer command, final int offset, final int length,
            final String refusal) {
        if (!CoordinatorRequest.isOne(command, offset, length)) {
            return service.standInFor(command, offset, length, refusal);
        }
        final CoordinatorRequest guarded = CoordinatorRequest.decode(command, offset, length);
        return guarded.withBody(service.standInFor(new UnsafeBuffer(guarded.body()), 0,
                guarded.body().length, refusal)).encode();
    }
}
