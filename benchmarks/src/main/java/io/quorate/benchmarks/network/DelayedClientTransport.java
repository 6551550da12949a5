package io.quorate.benchmarks.network;

import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.results.network.Network;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * A client's transport that delays its requests, their replies and the end of a connection. Members
 * need not know of it, so they may be in this JVM or not.
 */
final class DelayedClientTransport implements ClientTransport {
    private final ClientTransport transport;
    private final Arrivals arrivals;
    private final DelayedInbox replies;
    private final DelayLines requests = new DelayLines(this::sendNow);
    private final MutableDirectBuffer frame = new ExpandableArrayBuffer();
    private final Int2ObjectHashMap<Message> heads = new Int2ObjectHashMap<>();      // by type
    private final List<Breaks> breaks = new ArrayList<>();

    /** How many connections to a member have ended, and of how many the client knows by now. */
    private final class Breaks {
        private final int member;
        private int ended;
        private int known;
        private long dueNs;

        Breaks(final int member) {
            this.member = member;
        }

        /** Returns whether the end of a connection is under way, behind its last replies. */
        boolean isUnderWay() {
            final int count = transport.breaksOf(member);
            if (count != ended) {
                ended = count;
                dueNs = arrivals.ofMessage(member, Network.CLIENT, 0, System.nanoTime());
            }
            if (known != ended && System.nanoTime() - dueNs >= 0) {
                known = ended;
            }
            return known != ended;
        }
    }

    DelayedClientTransport(final ClientTransport bare, final Arrivals arrivals) {
        transport = bare;
        this.arrivals = arrivals;
        replies = new DelayedInbox(arrivals, Network.CLIENT);
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        if (!connect(member)) {
            return false;
        }
        final int fixed = message.fixedLength();
        if (!heads.containsKey(message.type())) {
            heads.put(message.type(), new Message(message.type(), fixed) {});
        }
        frame.putBytes(0, message.buffer(), 0, fixed);
        if (length > 0) {
            frame.putBytes(fixed, body, offset, length);
        }
        requests.add(member,
                arrivals.ofMessage(Network.CLIENT, member, fixed + length, System.nanoTime()),
                frame, 0, fixed + length);
        return true;
    }

    /** A request waits while there is no room, and is lost if its connection has ended. */
    private boolean sendNow(final int member, final DirectBuffer buffer, final int offset,
            final int length) {
        final Message head = heads.get(Message.typeOf(buffer, offset));
        final int fixed = head.fixedLength();
        head.wrap(buffer, offset, fixed);
        return transport.send(member, head, buffer, offset + fixed, length - fixed)
                || !transport.connect(member);
    }

    @Override
    public int poll(final Transport.FrameHandler handler, final int limit) {
        final int sent = requests.deliver(System.nanoTime(), Integer.MAX_VALUE);
        return sent + transport.poll(replies, limit) + replies.deliver(handler, limit);
    }

    @Override
    public boolean await(final long timeoutNs) {
        long waitNs = replies.shorten(requests.shorten(timeoutNs, System.nanoTime()));
        for (int i = 0; i < breaks.size(); i++) {
            final Breaks each = breaks.get(i);
            final int before = each.known;
            if (each.isUnderWay() || each.known != before) {
                waitNs = Math.min(waitNs, each.dueNs - System.nanoTime());
            }
        }
        return waitNs <= 0 || transport.await(waitNs);
    }

    @Override
    public void wake() {
        transport.wake();
    }

    @Override
    public boolean connect(final int member) {
        return transport.connect(member) || breaks(member).isUnderWay();
    }

    @Override
    public int breaksOf(final int member) {
        final Breaks ofMember = breaks(member);
        return ofMember.isUnderWay() ? ofMember.known : ofMember.ended;
    }

    private Breaks breaks(final int member) {
        for (int i = 0; i < breaks.size(); i++) {
            if (breaks.get(i).member == member) {
                return breaks.get(i);
            }
        }
        final Breaks added = new Breaks(member);
        breaks.add(added);
        return added;
    }

    @Override
    public long arrivingNs(final int member) {
        return transport.arrivingNs(member);
    }

    @Override
    public int unlistedMember() {
        return transport.unlistedMember();
    }

    @Override
    public String routeTo(final String address) {
        return transport.routeTo(address);
    }

    @Override
    public int frameCapacity() {
        return transport.frameCapacity();
    }

    @Override
    public void flush() {
        transport.flush();
    }

    @Override
    public boolean canChangeMembers() {
        return transport.canChangeMembers();
    }

    @Override
    public void members(final List<TransportFactory.Peer> members) {
        transport.members(members);
    }

    @Override
    public boolean isSealing() {
        return transport.isSealing();
    }

    @Override
    public boolean isRefusedBy(final int member) {
        return transport.isRefusedBy(member);
    }

    @Override
    public void close() {
        transport.close();
    }
}
