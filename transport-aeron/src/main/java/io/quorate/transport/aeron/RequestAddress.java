package io.quorate.transport.aeron;

import io.aeron.ChannelUriStringBuilder;
import io.quorate.port.TransportFactory.Peer;

/**
 * The address at which a member receives the requests of clients.
 *
 * @param member   the member
 * @param endpoint its IP address and port
 * @param channel  the channel to it, without a term length
 * @param streamId the stream for clients
 */
record RequestAddress(Peer member, String endpoint, ChannelUriStringBuilder channel, int streamId) {
}
