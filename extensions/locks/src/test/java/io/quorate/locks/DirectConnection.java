package io.quorate.locks;

import io.quorate.client.InMemoryChannel;
import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.wire.ClientRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Connects watches to one {@link Member} in virtual time. */
final class DirectConnection extends CoordinatorConnection {
    private static final long ROUND_TRIP_MS = 100;

    final VirtualScheduler time;
    /** Runs before each query, as a concurrent writer would. */
    Runnable beforeQuery = () -> {};
    private final Member member;

    private static final class NoChannel extends InMemoryChannel {
        @Override
        public boolean send(final int to, final ClientRequest request, final DirectBuffer body,
                final int offset, final int length) {
            return false;
        }

        @Override
        public int poll(final ReplyHandler handler) {
            return 0;
        }

        @Override
        public void close() {
            // it holds nothing
        }
    }

    DirectConnection(final Member member) {
        super(QuorateClient.builder(1).member(1, "").connect(new NoChannel(), () -> 0),
                new VirtualScheduler());
        this.member = member;
        time = (VirtualScheduler) scheduler;
    }

    Watch watch(final String prefix, final Watcher watcher) {
        return watch(prefix, 0, watcher);
    }

    Watch watch(final String prefix, final long version, final Watcher watcher) {
        final KeyChangePoller watch =
                new KeyChangePoller(this, new WatchedKeys(prefix, true), version, watcher);
        watch.start();
        return watch;
    }

    void passSeconds(final int seconds) {
        for (long ms = 0; ms < seconds * 1_000L; ms += ROUND_TRIP_MS) {
            member.pass(ROUND_TRIP_MS);
            time.advance(ROUND_TRIP_MS);
        }
    }

    @Override
    void command(final CoordinatorRequest request, final BooleanSupplier isWanted,
            final Runnable again, final Consumer<CoordinatorResponse> onResponse) {
        answer(member.apply(request), isWanted, onResponse);
    }

    @Override
    void query(final CoordinatorRequest request, final BooleanSupplier isWanted,
            final Consumer<CoordinatorResponse> onResponse) {
        beforeQuery.run();
        answer(member.read(request), isWanted, onResponse);
    }

    private void answer(final CoordinatorResponse response, final BooleanSupplier isWanted,
            final Consumer<CoordinatorResponse> onResponse) {
        after(TimeUnit.MILLISECONDS.toNanos(ROUND_TRIP_MS), () -> {
            if (isWanted.getAsBoolean()) {
                onResponse.accept(response);
            }
        });
    }
}
