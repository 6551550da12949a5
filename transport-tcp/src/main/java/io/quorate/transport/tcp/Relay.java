package io.quorate.transport.tcp;

import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.transport.tcp.Connection.End;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import org.agrona.DirectBuffer;

/**
 * Passes a client's connection on to the member that it has asked for. So a client reaches all
 * members through one tunnel or balancer, wherever that leads. The frames pass unread, and keys
 * still protect them from the client to the member that it means.
 */
final class Relay implements Connection.Owner {
    private final IncomingLink client;
    private final Endpoint endpoint;
    private final AddressResolver resolver;
    private InetSocketAddress address;           // null if the name has none
    private Connection member;                   // null if it cannot be opened
    private boolean hasAnswered;

    Relay(final IncomingLink client, final Endpoint endpoint, final AddressResolver resolver) {
        this.client = client;
        this.resolver = resolver;
        this.endpoint = endpoint;
    }

    void connect() {
        address = resolver.get();
        try {
            member = address == null ? null
                    : new Connection(endpoint.sockets, SocketChannel.open(), this, true);
        } catch (final IOException noDescriptor) {
            endpoint.counters.onError();
        }
        if (member == null) {
            onClosed(End.BROKEN);
            return;
        }
        member.frameMax = Connection.FRAME_MAX;
        member.connect(address);
        client.greeting.relayed().sendOn(member);
    }

    boolean toMember(final DirectBuffer buffer, final int offset, final int length) {
        return member.offer(buffer, 0, buffer, offset, length);
    }

    @Override
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (length > 0 && showsAdmission(buffer, offset, length)) {
            client.admit();
        }
        hasAnswered |= length > 0;
        return client.connection.offer(buffer, 0, buffer, offset, length);
    }

    /** This end cannot check a key. A reply shows that the member has, if it asks for one. */
    private boolean showsAdmission(final DirectBuffer frame, final int offset, final int length) {
        if (hasAnswered) {
            return !SealedFrameHeader.isResponse(frame, offset, length);
        }
        final Greeting answer = Greeting.read(frame, offset, length);
        return answer != null && answer.answer() == Greeting.WELCOME
                && answer.has(Greeting.TAKES_CLEAR_TEXT);
    }

    @Override
    public void onRoom() {
        client.connection.resumeReading();
    }

    /** Goes on reading from the member, as the client has room again. */
    void resume() {
        member.resumeReading();
    }

    /** The length of the buffers on the member's side. */
    int limitedBytes() {
        return member == null ? 0 : member.limitedBytes();
    }

    @Override
    public void onClosed(final End end) {
        if (hasAnswered) {
            client.connection.finish();
        } else {
            resolver.onFailed(address);
            client.refuse(client.greeting, Greeting.UNREACHABLE);
        }
    }

    void close() {
        if (member != null) {
            member.finish();
        }
    }
}
