package io.quorate.transport.aeron;

import io.quorate.internal.aeron.streams.StreamIds;
import java.util.ArrayList;
import java.util.List;

/** The Aeron streams on which a member receives, as anybody can compute them. */
public final class MemberStreams {
    private MemberStreams() {
    }

    public static int ofClients(final long clusterId, final int member) {
        return StreamIds.streamId(clusterId, 0, member, StreamIds.CLIENTS);
    }

    /** Those of its clients, and of each of the other members from 1 to 3. */
    public static List<Integer> all(final long clusterId, final int member) {
        final List<Integer> all = new ArrayList<>(List.of(ofClients(clusterId, member)));
        for (int from = 1; from <= 3; from++) {
            if (from != member) {
                all.add(StreamIds.streamId(clusterId, from, member, StreamIds.CONTROL));
                all.add(StreamIds.streamId(clusterId, from, member, StreamIds.BULK));
                all.add(StreamIds.ofAnswers(clusterId, from, member));
            }
        }
        return all;
    }

    /** The session of a process that starts now, which a member without keys would follow. */
    public static int newestSession() {
        return StreamIds.sessionId(StreamIds.newIncarnation(), 0);
    }
}
