package io.quorate.internal.aeron.driver;

import io.aeron.ChannelUriStringBuilder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses the socket from which a media driver sends to an endpoint. Any thread may use it.
 *
 * <p>Aeron keeps one socket for all publications to an endpoint, so a new publication still has the
 * old source address and port. Those may be of no use any more: the host has another address, or an
 * address translation has forgotten the flow. A channel with a new tag and a wildcard source gets a
 * new socket. All later publications to that endpoint share it, as each socket costs system calls.
 */
public final class SendSocketChooser {
    /** The socket that Aeron gives to a channel without a tag. */
    static final long FIRST = 0;

    private final Map<String, Long> tagByEndpoint = new ConcurrentHashMap<>();

    /** Makes the channel use the newest socket to its endpoint; returns that socket's tag. */
    public long select(final ChannelUriStringBuilder channel) {
        final String endpoint = channel.endpoint();
        final long tag = endpoint == null ? FIRST : tagByEndpoint.getOrDefault(endpoint, FIRST);
        if (tag != FIRST) {
            channel.tags(Long.toString(tag))
                    .controlEndpoint(endpoint.startsWith("[") ? "[::]:0" : "0.0.0.0:0");
        }
        return tag;
    }

    /**
     * Makes future publications to the channel's endpoint use a new socket instead of {@code tag}.
     * Does nothing if that socket was already replaced.
     */
    public void abandon(final ChannelUriStringBuilder channel, final long tag) {
        if (channel.endpoint() != null) {        // IPC has no socket
            tagByEndpoint.compute(channel.endpoint(), (endpoint, newest) ->
                    newest == null || newest == tag ? newTag() : newest);
        }
    }

    /** A random tag, as other processes may use the same driver. */
    private static Long newTag() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }
}
