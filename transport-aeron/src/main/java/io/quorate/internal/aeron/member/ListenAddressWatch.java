package io.quorate.internal.aeron.member;

import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.sockets.Address;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import java.io.IOException;
import java.net.DatagramSocket;
import java.util.function.Consumer;
import org.agrona.collections.Int2IntHashMap;

/**
 * Notices that a member is not reached where it listens. It says so, with the address, if a peer
 * receives its messages and sends none that arrive. While no peer is heard it looks up its own name
 * again, as its host may have another address. For one thread.
 */
final class ListenAddressWatch {
    /** Looks, two seconds apart, before a warning: a peer that starts needs time to connect. */
    static final int LOOKS_BEFORE_WARNING = 3;

    private final Peer self;
    private final MemberAddresses addresses;
    private final String endpoint;
    private final Consumer<String> log;
    private final Int2IntHashMap unheardLooks = new Int2IntHashMap(0);
    private Thread lookup;                               // null before the first
    private volatile String newEndpoint;

    /** For a member that listens at the endpoint which these addresses have for it. */
    ListenAddressWatch(final Peer self, final MemberAddresses addresses,
            final Consumer<String> log) {
        this.self = self;
        this.addresses = addresses;
        this.log = log;
        endpoint = addresses.listenChannel().endpoint();
    }

    /**
     * Checks the connections to all peers for signs that this member is unreachable. Call it every
     * two seconds.
     */
    void look(final PeerConnection[] links) {
        boolean isAnyHeard = false;
        for (final PeerConnection link : links) {
            isAnyHeard |= link.isReached();
            if (link.isReached() || !link.isConnected()) {
                unheardLooks.remove(link.peer());
            } else {
                onUnheard(link.peer());
            }
        }
        if (links.length > 0 && !isAnyHeard && !addresses.isNumber(self)
                && !addresses.listensElsewhere()
                && (lookup == null || !lookup.isAlive())) {
            lookup = new Thread(this::lookUp, "quorate-name " + self.address());
            lookup.setDaemon(true);
            lookup.start();
        }
    }

    private void onUnheard(final int peer) {
        final int looks = unheardLooks.get(peer) + 1;
        unheardLooks.put(peer, looks);
        if (looks == LOOKS_BEFORE_WARNING && endpoint != null) {
            log.accept("member " + peer + " receives the messages of member " + self.id()
                    + ", but none of its own messages arrive at UDP " + endpoint + ", where member "
                    + self.id() + " listens (member." + self.id() + " = " + self.address()
                    + "); check that member " + peer + " sends to that address, and that no"
                    + " firewall drops the packets");
        }
    }

    private void lookUp() {
        try {
            final String found = addresses.lookUp(self);
            if (!found.equals(endpoint) && canListenAt(found)) {
                newEndpoint = found;
            }
        } catch (final TransportException unknownForNow) {
            return;                                      // the next look tries again
        }
    }

    private static boolean canListenAt(final String address) {
        try (DatagramSocket probe = new DatagramSocket(Address.parse(address).resolve())) {
            return probe.isBound();
        } catch (final IOException ofAnotherHost) {
            return false;
        }
    }

    /**
     * Returns a message if the member's host name now resolves to a different address than the one
     * it listens at; else null.
     */
    String whyMoved() {
        return newEndpoint == null ? null : "member." + self.id() + " = " + self.address()
                + " now resolves to " + newEndpoint + ", not " + endpoint;
    }
}
