package io.quorate.locks;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Tells an observer who holds a lock, whenever that differs from what it was told last. */
final class LockHolderWatch implements Watch {
    /** A token that no lock has. */
    static final long UNKNOWN = -1;

    private final CoordinatorConnection connection;
    private final String name;
    private final Consumer<Optional<Holder>> observer;
    private final CallbackGate gate;
    private long token = UNKNOWN;

    LockHolderWatch(final CoordinatorConnection connection, final String name,
            final Consumer<Optional<Holder>> observer) {
        this.connection = connection;
        this.name = name;
        this.observer = observer;
        gate = new CallbackGate(connection, "the observer of '" + name + "'");
    }

    static Optional<Holder> holderOf(final CoordinatorResponse response) {
        return response.number() == 0 ? Optional.empty()
                : Optional.of(new Holder(response.text(), response.number()));
    }

    void start() {
        if (gate.isOpen()) {
            connection.await(CoordinatorRequest.of(Opcode.HOLDER).withName(name)
                    .withNumber(token),
                    response -> response.number() != token, gate::isOpen, this::onResponse);
        }
    }

    private void onResponse(final CoordinatorResponse response) {
        if (response.status() != ResponseStatus.OK) {
            final String reason = "'" + name + "' is no longer observed: " + response.text();
            connection.deliver(() -> gate.fail(reason, connection.scheduler::warn), gate::close);
            return;
        }
        token = response.number();
        connection.deliver(() -> gate.run(() -> observer.accept(holderOf(response))), this::start);
    }

    @Override
    public CompletableFuture<String> failure() {
        return gate.failure();
    }

    @Override
    public void close() {
        gate.close();
        gate.awaitIdle();
    }
}
