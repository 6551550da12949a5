package io.quorate.locks;

import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.state.CoordinatorCommandApplier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongConsumer;

/** Sets up a {@link Session} and opens it. For one thread at a time. */
public final class SessionBuilder {
    private final QuorateClient client;
    private final String owner;
    private long timeoutMs = 10_000;
    private boolean isListening = true;
    private boolean isUnshared = true;
    private LongConsumer onOpened = id -> {};
    private InetSocketAddress bound;                     // null: any port towards the members
    private InetSocketAddress advertised;                // null: where it is bound

    SessionBuilder(final QuorateClient client, final String owner) {
        this.client = client;
        this.owner = LockNameValidator.check("an owner's name", owner);
    }

    /**
     * Sets how long the session may be silent before the cluster ends it: 100 ms to a day, 10 s by
     * default. The session survives a pause or a failover of half that time. A timeout above the
     * members' {@code locks.max-timeout}, a minute by default, is cut to it with a warning.
     *
     * <p>The owner measures the timeout with both the monotonic clock and the wall clock, because
     * the monotonic clock stops while a machine is suspended.
     *
     * <p>A keep-alive skips the calls that wait inside the client, but not those that were sent: up
     * to {@link io.quorate.client.ClientBuilder#window} commands, and as many reads or 1,024 if
     * that is more. The client sends fewer reads if their replies would exceed 4 MiB, which it
     * estimates from recent replies. If the cluster could take half the timeout to answer all
     * these, choose a longer timeout or give the session a client of its own. Do the same if one
     * large value can trigger thousands of watches on that client.
     */
    public SessionBuilder timeout(final Duration timeout) {
        timeoutMs = timeout.toMillis();
        if (timeoutMs < CoordinatorCommandApplier.TIMEOUT_MS_MIN
                || timeoutMs > CoordinatorCommandApplier.TIMEOUT_MS_MAX) {
            throw new IllegalArgumentException("a session's timeout must be between 100 ms and one"
                    + " day, not " + timeoutMs + " ms");
        }
        return this;
    }

    /**
     * Sets the TCP address at which members monitor this process. The default is a free port on the
     * interface that leads to the members.
     *
     * <p>The members fall back to the timeout if they cannot reach the port, if this process dies
     * before they have connected, or if a connection is only reset, which does not prove that the
     * process has ended.
     */
    public SessionBuilder listenAt(final InetSocketAddress address) {
        return listenAt(address, null);
    }

    /**
     * Listens at {@code address}, and tells members to connect to {@code forMembers}, as for a
     * mapped port.
     *
     * <p>If the forwarder stops, the members take this process for dead and release its locks. The
     * process protects itself in three ways, none of which helps while it is paused:
     * <ul>
     * <li>While it holds a lock, it keeps a request open that is answered when the session ends.
     * <li>Once the members' last connection has closed, {@link Term#isValid} and
     *     {@link Lock#isHeld} block until a member confirms the session, or it is lost. On a thread
     *     that must not block, such as the client's own, they return false instead.
     * <li>If no member answers within half a second, it ends its terms and interrupts their
     *     leaders. It skips that if the cluster has one voter, whose restart would look the same.
     * </ul>
     */
    public SessionBuilder listenAt(final InetSocketAddress address,
            final InetSocketAddress forMembers) {
        final InetSocketAddress reached = forMembers == null ? address : forMembers;
        if (address.isUnresolved() || reached.isUnresolved()
                || reached.getAddress().isAnyLocalAddress()) {
            throw new IllegalArgumentException("members cannot connect to " + reached
                    + "; give an IP address of this host, or a name that resolves to one");
        }
        bound = address;
        advertised = forMembers;
        return this;
    }

    /** Opens no port, so only the timeout ends the session of a process that has died. */
    public SessionBuilder withoutListener() {
        isListening = false;
        return this;
    }

    /**
     * Sets whether the listener gets a file descriptor table of its own, as with
     * {@code detector.link-unshare}. Members then notice a kill of this process sooner. True by
     * default. Needs all {@link io.quorate.JvmFlags}.
     */
    public SessionBuilder unshared(final boolean isOn) {
        isUnshared = isOn;
        return this;
    }

    /**
     * Tells {@code handler} the id of the session and of each successor. It must not wait.
     *
     * @hidden
     */
    public SessionBuilder onOpened(final LongConsumer handler) {
        onOpened = handler;
        return this;
    }

    /**
     * Opens the session.
     *
     * @throws io.quorate.client.ClientException if the cluster does not answer
     * @throws IllegalStateException             if it has no {@link Coordinator}, is not upgraded,
     *                                           or refuses the session; a subclass if the thread
     *                                           is interrupted, as for a {@link Store}
     * @throws UncheckedIOException              if the address to listen at cannot be used
     */
    public Session open() {
        final Store store = Store.of(client);
        final long allowedMs = allowedTimeoutMs(store.askTimeoutMsMax());
        final OwnerLivenessPort listener = isListening ? listen() : null;
        CoordinatorRequest opening = CoordinatorRequest.of(Opcode.OPEN)
                .withName(owner).withMs(allowedMs);
        if (listener != null) {
            opening = opening.withNumber(listener.id).withBody(OwnerLivenessPort
                    .textOf(advertised == null ? listener.address : advertised)
                    .getBytes(StandardCharsets.UTF_8));
        }
        final SessionKeepAlive lease = new SessionKeepAlive(
                new CoordinatorConnection(client, SystemScheduler.INSTANCE), opening,
                listener == null ? SessionDoubt.never()
                        : new SessionDoubt(listener::timesUnwatched,
                                () -> client.calls().voterCount() > 1));
        final Session session = new Session(lease, store,
                new SessionScope(new SessionSuccession(lease, onOpened), listener)).opened();
        onOpened.accept(session.id());
        return session;
    }

    /** Cuts the timeout to the cluster's limit, which is how long a new history waits for it. */
    private long allowedTimeoutMs(final long maxMs) {
        if (maxMs == 0 || timeoutMs <= maxMs) {
            return timeoutMs;
        }
        SystemScheduler.LOGGER.log(Level.WARNING, "the session of '" + owner + "' gets a timeout"
                + " of " + maxMs + " ms instead of " + timeoutMs + " ms; raise locks.max-timeout in"
                + " the members' files to allow more");
        return maxMs;
    }

    /**
     * Opens the TCP port by which members monitor this process. Failure throws if the user chose
     * the address, and otherwise returns null.
     */
    private OwnerLivenessPort listen() {
        try {
            return OwnerLivenessPort.open(new OwnerLivenessPort.Place(bound != null ? bound
                    : new InetSocketAddress(OwnerLivenessPort.localAddressTo(anyMember()), 0),
                    isUnshared));
        } catch (final IOException e) {
            if (bound != null) {
                throw new UncheckedIOException("a session cannot listen at " + bound + ": "
                        + e.getMessage() + "; free the port, or choose another", e);
            }
            SystemScheduler.LOGGER.log(Level.WARNING, "a session cannot open its listening port, so"
                    + " if this process dies, the cluster will notice only when the session times"
                    + " out: " + e.getMessage());
            return null;
        }
    }

    private String anyMember() {
        return InterruptibleWaits.forCall(client::members).configuration().members().get(0)
                .address();
    }
}
