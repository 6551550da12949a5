package io.quorate.client;

import io.quorate.port.ClientTransport;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** The transport of a client that changes each of its requests just before it is sent. */
public record ChangedRequests(TransportFactory source, Consumer<ClientRequest> change)
        implements
            TransportFactory {
    @Override
    public List<String> names() {
        return source.names();
    }

    @Override
    public Transport open(final Settings settings) {
        return source.open(settings);
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        final ClientTransport transport = source.openClient(settings);
        return new InMemoryClientTransport() {
            @Override
            public boolean send(final int member, final Message message, final DirectBuffer body,
                    final int offset, final int length) {
                change.accept((ClientRequest) message);
                return transport.send(member, message, body, offset, length);
            }

            @Override
            public int frameCapacity() {
                return transport.frameCapacity();
            }

            @Override
            public int poll(final Transport.FrameHandler handler, final int limit) {
                return transport.poll(handler, limit);
            }

            @Override
            public boolean isSealing() {
                return transport.isSealing();
            }

            @Override
            public void close() {
                transport.close();
            }
        };
    }
}
