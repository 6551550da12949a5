package io.quorate.locks;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One session as its owner sees it: opens it, keeps it alive, and decides when it is lost.
 *
 * <p>The cluster counts the timeout from the entry of a keep-alive. The owner counts nine tenths of
 * it from the sending of the last one that was answered, which is earlier. It counts by the wall
 * clock too, as the monotonic one stands still while the machine is suspended. So it gives up
 * before the cluster does, unless the rates of the clocks differ by a tenth. A loss is final.
 *
 * <p>The cluster can also end a session early, for an operator or because the owner seems dead.
 * While the session holds a lock, a waiting query tells the owner of that at once.
 */
class SessionKeepAlive {
    private static final int KEEP_ALIVES_PER_TIMEOUT = 3;
    private static final int CHECKS_PER_TIMEOUT = 20;    // a suspension is noticed this soon

    final CoordinatorConnection connection;
    final long timeoutNs;
    private final CoordinatorRequest opening;
    private final SessionDoubt doubt;
    private final Set<Runnable> listeners = new LinkedHashSet<>();
    private long id;                                     // 0 until it is open
    private Moment renewed;
    private long lastClaim;
    private int heldLocks;
    private boolean isAwaitingEnd;
    private boolean hasReportedGrace;
    private boolean hasTimedOut;
    private String endReason;                            // null until it has ended

    private record Moment(long ns, long wallMs) {
    }

    /** A lease that is not yet open; the request is one of {@link Opcode#OPEN}. */
    SessionKeepAlive(final CoordinatorConnection connection, final CoordinatorRequest opening,
            final SessionDoubt doubt) {
        this.doubt = doubt;
        this.connection = connection;
        this.opening = opening;
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(opening.ms());
    }

    /** Creates the keep-alive for a new session of the same owner. */
    SessionKeepAlive successor() {
        return new SessionKeepAlive(connection, opening, doubt.forNewSession());
    }

    /** Opens the session, however long that takes; if the cluster refuses, the lease ends. */
    void open(final Runnable onOpen) {
        final Moment sent = now();
        connection.command(opening, () -> endReason == null, response -> {
            if (response.status() != ResponseStatus.OK) {
                end(response.text());
            } else if (elapsedNs(sent) > timeoutNs / 2) {        // it would be lost too soon
                sendClose(response.number(), () -> {});
                open(onOpen);
            } else {
                id = response.number();
                renewedAt(sent);
                checkInTime();
                onOpen.run();
            }
        });
    }

    private void renewedAt(final Moment sent) {
        renewed = sent;
        connection.after(timeoutNs / KEEP_ALIVES_PER_TIMEOUT - elapsedNs(sent), this::keepAlive);
    }

    private void keepAlive() {
        if (isAlive()) {
            final Moment sent = now();
            sendKeepAlive(() -> renewedAt(sent));
        }
    }

    private void sendKeepAlive(final Runnable onAnswered) {
        connection.command(request(Opcode.KEEP_ALIVE), this::isAlive, response -> {
            if (response.status() == ResponseStatus.OK) {
                onAnswered.run();
            } else {
                onRefusal(response);
            }
        });
    }

    /** Ends the session, as {@code response} shows that it cannot go on. */
    void onRefusal(final CoordinatorResponse response) {
        end(response.body().length == 0 ? "the cluster has ended it" : response.text());
    }

    void onGranted() {
        heldLocks++;
        if (!isAwaitingEnd) {
            awaitEnd();
        }
    }

    void onReleased() {
        heldLocks--;
    }

    private void awaitEnd() {
        isAwaitingEnd = heldLocks > 0 && isAlive();
        if (isAwaitingEnd) {
            connection.await(request(Opcode.IS_OPEN), open -> heldLocks == 0, this::isAlive,
                    response -> {
                        if (response.status() == ResponseStatus.NO_SESSION) {
                            onRefusal(response);
                        } else if (response.status() == ResponseStatus.OK) {
                            isAwaitingEnd = false;
                        } else {                         // a refusal, which may pass
                            connection.after(timeoutNs / KEEP_ALIVES_PER_TIMEOUT, this::awaitEnd);
                        }
                    });
        }
    }

    /** Whether there is a {@link SessionDoubt}. Asks the cluster if one has just arisen. */
    boolean isInDoubt() {
        if (doubt.arises(connection.scheduler.nanoTime())) {
            sendKeepAlive(doubt::onConfirmed);
        }
        return doubt.exists();
    }

    /** Whether a doubt has lasted so long that another may well lead. */
    boolean mustStopLeading() {
        return isInDoubt() && doubt.endsTerms(connection.scheduler.nanoTime());
    }

    /** Explains, once for each session, why the cluster grants no lock. */
    void onGracePeriod(final long remainingMs) {
        if (!hasReportedGrace) {
            hasReportedGrace = true;
            connection.scheduler.warn(this + " must wait: "
                    + LockRecovery.explain(Duration.ofMillis(remainingMs)));
        }
    }

    private void checkInTime() {
        if (isAlive()) {
            isInDoubt();
            connection.after(Math.min(remainingNs(), timeoutNs / CHECKS_PER_TIMEOUT),
                    this::checkInTime);
        }
    }

    /** Whether the session is certainly open. Reads the clocks, and ends the lease if it is due. */
    boolean isAlive() {
        if (endReason == null && id != 0 && remainingNs() <= 0) {
            hasTimedOut = true;
            end("no keep-alive was answered within nine tenths of its timeout of " + opening.ms()
                    + " ms");
        }
        return endReason == null && id != 0;
    }

    /** Returns how much longer the session counts as open if no further keep-alive is answered. */
    long remainingNs() {
        return timeoutNs / 10 * 9 - elapsedNs(renewed);
    }

    private Moment now() {
        return new Moment(connection.scheduler.nanoTime(), connection.scheduler.wallMs());
    }

    private long elapsedNs(final Moment since) {
        final Moment now = now();
        return Math.max(now.ns - since.ns,
                TimeUnit.MILLISECONDS.toNanos(now.wallMs - since.wallMs));
    }

    private void end(final String reason) {
        if (endReason == null) {
            endReason = reason;
            final List<Runnable> told = List.copyOf(listeners);
            listeners.clear();
            told.forEach(Runnable::run);
        }
    }

    /** Returns why the lease has ended; null while it has not. */
    String endReason() {
        return endReason;
    }

    /** Whether the lease has ended because no keep-alive was answered. */
    boolean hasTimedOut() {
        return hasTimedOut;
    }

    /** Runs {@code listener} once when the lease ends; at once if it has ended already. */
    void onEnd(final Runnable listener) {
        if (endReason == null) {
            listeners.add(listener);
        } else {
            listener.run();
        }
    }

    void removeListener(final Runnable listener) {
        listeners.remove(listener);
    }

    /** Ends the lease, and frees all that the session holds in the cluster. */
    void close(final Runnable onClosed) {
        end("it was closed");
        if (id == 0) {
            onClosed.run();
        } else {
            sendClose(id, onClosed);
        }
    }

    private void sendClose(final long session, final Runnable onClosed) {
        connection.command(CoordinatorRequest.of(Opcode.CLOSE).withSession(session),
                () -> true, response -> onClosed.run());
    }

    CoordinatorRequest request(final Opcode op) {
        return CoordinatorRequest.of(op).withSession(id);
    }

    long id() {
        return id;
    }

    long nextClaim() {
        return ++lastClaim;
    }

    @Override
    public String toString() {
        return "the session of '" + opening.name() + "'";
    }
}
