package io.quorate.client;

import io.quorate.node.Outcome;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * The members that a client asks, with their addresses and what they last said: the errors of
 * failed calls name them. Written by the client's thread; another one that reads it may see values
 * of a moment ago.
 */
final class LastAnswerByMember {
    private static final String UNCONNECTED = "was not connected at the last attempt";

    private final ClientSettings settings;
    private final Channel channel;
    private final NanoClock clock;
    private final Map<Integer, String> said = new ConcurrentHashMap<>();
    private long answeredNs;

    LastAnswerByMember(final ClientSettings settings, final Channel channel,
            final NanoClock clock) {
        this.settings = settings;
        this.channel = channel;
        this.clock = clock;
        answeredNs = clock.nanoTime() - settings.callNs();
    }

    /** Records the time at which any member last answered a request. */
    void answered(final long nowNs) {
        answeredNs = nowNs;
    }

    /** Records that a member has refused a request for now. */
    void refused(final int member, final Outcome refusal) {
        said.put(member, switch (refusal) {
            case NOT_LEADER -> "is not the leader";
            case OVERLOADED, BACK_PRESSURED -> "is overloaded";
            case STOPPED -> "is stopping";
            case OUT_OF_SEQUENCE -> "waits for an earlier command";
            case INDETERMINATE -> "lost its leader";
            default -> "answered " + refusal;
        });
    }

    /** Records that a member has not answered in time, or that its process has ended. */
    void silent(final int member) {
        said.put(member, "does not answer");
    }

    /** Records whether a member is connected; one that is not is skipped, and so never asked. */
    void onConnection(final int member, final boolean isOpen) {
        if (!isOpen) {
            said.putIfAbsent(member, UNCONNECTED);
        } else if (!said.isEmpty()) {
            said.remove(member, UNCONNECTED);
        }
    }

    /** Whether any member has answered within the time that a call may take. */
    boolean hasAnyAnswered() {
        return clock.nanoTime() - answeredNs < settings.callNs();
    }

    boolean hearsOnlyAnotherCluster() {
        return channel.foreignMember() != 0 && !hasAnyAnswered();
    }

    Map<Integer, String> members() {
        return channel.members().isEmpty() ? settings.members() : channel.members();
    }

    int voterCount() {
        return channel.voterCount() > 0 ? channel.voterCount() : members().size();
    }

    /** Returns the member's id and address as text for error messages. */
    String name(final int member) {
        final String address = members().getOrDefault(member, "");
        return "member " + member + (address.isEmpty() ? "" : " at " + address);
    }

    /** Lists each member with its address and its last answer. */
    @Override
    public String toString() {
        final StringJoiner all = new StringJoiner(", ", "asked: ", "");
        members().keySet().forEach(id -> {
            final String last = id == channel.foreignMember()
                    ? "is skipped because it belongs to another cluster with the same cluster.id:"
                            + " check its address" : said.getOrDefault(id, "");
            all.add(name(id) + (last.isEmpty() ? "" : ", which " + last));
        });
        return all.toString();
    }
}
