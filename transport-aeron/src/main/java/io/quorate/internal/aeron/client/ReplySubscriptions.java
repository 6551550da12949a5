package io.quorate.internal.aeron.client;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.Registrations;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Opens a client's subscriptions for replies: on the local address from which a member is reached,
 * at a port that the system chooses. Members reached from one address share a port, not a stream.
 */
final class ReplySubscriptions {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final DriverConnection connection;
    private final MemberAddresses addresses;
    private final Map<String, SharedPort> portByLocalAddress = new HashMap<>();
    private int nextStream = ThreadLocalRandom.current().nextInt();

    /**
     * Where the replies of one member arrive.
     *
     * @param localAddress the address that was asked for, with port 0; empty over IPC
     * @param endpoint     the same with the chosen port
     */
    record Replies(Subscription subscription, String localAddress, String endpoint) {
    }

    /**
     * Subscriptions with one tag share a port. The driver closes it some cycles after the last of
     * them, also for one that has come meanwhile, so a tag is not used again after that.
     *
     * @param users each tells whether its subscription has ended
     */
    private record SharedPort(long tag, List<BooleanSupplier> users) {
        boolean isUnused() {
            users.removeIf(BooleanSupplier::getAsBoolean);
            return users.isEmpty();
        }
    }

    /** A subscription that the driver has been asked for. */
    final class Request {
        private final long registrationId;
        private final String local;
        private Subscription subscription;               // null until the driver has added it
        private long addedNs;
        private boolean isOver;                          // without a subscription

        private Request(final long registrationId, final String local) {
            this.registrationId = registrationId;
            this.local = local;
        }

        /**
         * Returns the subscription once it has its port, and null until then. Never waits.
         *
         * @throws TransportException if it gets no port
         * @throws AeronException     if the driver refuses
         */
        Replies poll(final long nowNs) {
            if (subscription == null) {
                try {
                    subscription = connection.aeron().getSubscription(registrationId);
                } catch (final AeronException refused) {
                    isOver = true;
                    throw refused;
                }
                addedNs = nowNs;
            }
            if (subscription == null) {
                return null;
            }
            final String endpoint = addresses.isUdp() ? subscription.resolvedEndpoint() : local;
            if (endpoint == null && nowNs - addedNs > TIMEOUT_NS) {
                throw giveUp(subscription);
            }
            return endpoint == null ? null : new Replies(subscription, local, endpoint);
        }

        private boolean hasEnded() {
            return subscription == null ? isOver : subscription.isClosed();
        }

        void cancel() {
            isOver = true;
            if (subscription == null) {
                connection.aeron().asyncRemoveSubscription(registrationId);
            } else {
                subscription.close();
            }
        }
    }

    ReplySubscriptions(final DriverConnection connection, final MemberAddresses addresses) {
        this.connection = connection;
        this.addresses = addresses;
    }

    /**
     * Subscribes to a member's replies; waits for the driver.
     *
     * @throws TransportException if there is no route to the member
     * @throws AeronException     if the driver refuses
     */
    Replies open(final Peer member) {
        final String local = addresses.freeEndpoint(member);
        final SharedPort port = portAt(local);
        final Subscription subscription =
                Registrations.subscribe(connection.aeron(), channel(local, port), nextStream++);
        port.users().add(subscription::isClosed);
        return new Replies(subscription, local, addresses.isUdp() ? resolved(subscription) : local);
    }

    /** As {@link #open}, but does not wait for the driver. */
    Request request(final Peer member) {
        final String local = addresses.freeEndpoint(member);
        final SharedPort port = portAt(local);
        final Request request = new Request(
                connection.aeron().asyncAddSubscription(channel(local, port), nextStream++), local);
        port.users().add(request::hasEnded);
        return request;
    }

    private SharedPort portAt(final String local) {
        portByLocalAddress.values().removeIf(SharedPort::isUnused);
        return portByLocalAddress.computeIfAbsent(local,
                _ -> new SharedPort(connection.aeron().nextCorrelationId(), new ArrayList<>()));
    }

    private String channel(final String local, final SharedPort port) {
        final ChannelUriStringBuilder channel = addresses.channelToClient(local);
        return (addresses.isUdp() ? channel.tags(Long.toString(port.tag())) : channel).build();
    }

    /** Makes later subscriptions stop sharing the port of {@code replies}. */
    void abandon(final Replies replies) {
        portByLocalAddress.remove(replies.localAddress());
    }

    /** Whether the member is reached from another local address by now. */
    boolean hasMoved(final Peer member, final Replies replies) {
        try {
            return !addresses.freeEndpoint(member).equals(replies.localAddress());
        } catch (final TransportException noRoute) {
            return false;                        // the old address may come back
        }
    }

    /** The address with the port that the system has chosen. */
    private String resolved(final Subscription subscription) {
        final long startNs = System.nanoTime();
        String endpoint = subscription.resolvedEndpoint();
        while (endpoint == null) {
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw giveUp(subscription);
            }
            connection.driver().runner().run();
            connection.aeron().conductorAgentInvoker().invoke();
            Thread.onSpinWait();
            endpoint = subscription.resolvedEndpoint();
        }
        return endpoint;
    }

    private TransportException giveUp(final Subscription subscription) {
        subscription.close();
        return new TransportException("the Aeron media driver in " + connection.driver().directory()
                + " did not assign a port to this client");
    }
}
