package io.quorate.client;

import io.quorate.internal.frames.History;
import io.quorate.node.Outcome;
import io.quorate.port.TransportFactory.Peer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The members that a client may ask, and the choice of the next one. It has those that the client
 * was given, which it never forgets, and the voters that replies name.
 *
 * <p>After its n-th failure in a row, counted from 0, a member is <i>dead</i> for
 * {@code min x 2^(n/2)}, at most {@code max}, as in Elasticsearch's client. Any message from it
 * ends that.
 *
 * <p>The client's thread writes the table. Another one that reads it for an error message may see
 * the values of a moment ago. It allocates only when members change.
 */
final class MemberTable {
    /** In response timeouts: longer than an election. */
    private static final int LONG_SEARCH = 5;
    private static final String UNCONNECTED = "was not connected at the last attempt";

    /** By ascending id. Call {@link #publish} after a change of the rows or of an address. */
    final List<KnownMember> all = new CopyOnWriteArrayList<>();
    /** When the client's present cycle began. */
    long nowNs;
    /** Where calls go. Once a history is believed, only a later one can replace it. */
    volatile ClusterChoice choice = ClusterChoice.OPEN;

    private final ClientSettings settings;
    private final Channel channel;
    private volatile Map<Integer, String> addresses;
    private long answeredNs;
    private long turns;

    MemberTable(final ClientSettings settings, final Channel channel, final long nowNs) {
        this.settings = settings;
        this.channel = channel;
        this.nowNs = nowNs;
        answeredNs = nowNs - settings.callNs();
        settings.members().forEach((id, address) -> add(new KnownMember(id, address, null)));
        publish();
    }

    // ---- who the members are --------------------------------------------------------------------

    /** The member of that id; null if it is not known. */
    KnownMember find(final int id) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).id == id) {
                return all.get(i);
            }
        }
        return null;
    }

    /** Adds a member, or sets the address that the log has for it. */
    void learn(final int id, final String address) {
        final KnownMember known = find(id);
        if (known == null) {
            add(new KnownMember(id, null, address));
        } else {
            known.recordedAt(address);
        }
    }

    private void add(final KnownMember member) {
        member.pollDueNs = nowNs;
        all.add(member);
        all.sort(Comparator.comparingInt(known -> known.id));
    }

    /** Takes over the members of a channel that keeps a list of its own. */
    @SuppressWarnings("ReferenceEquality")       // a channel keeps the object until they change
    void followChannel() {
        final Map<Integer, String> listed = channel.members();
        if (listed != addresses && !listed.isEmpty()) {
            listed.forEach(this::learn);
            all.removeIf(member -> !listed.containsKey(member.id));
            addresses = listed;
        }
    }

    /** Renews {@link #addresses} if members or addresses have changed. */
    void publish() {
        final Map<Integer, String> now = new TreeMap<>();
        all.forEach(member -> now.put(member.id, member.address));
        if (!now.equals(addresses)) {
            addresses = Collections.unmodifiableMap(now);
        }
    }

    /** The address of each member, by ascending id; one object until they change. Any thread. */
    Map<Integer, String> addresses() {
        return addresses;
    }

    /** Returns how many voters the cluster has or, until that is known, how many members. */
    int voterCount() {
        return channel.voterCount() > 0 ? channel.voterCount() : addresses.size();
    }

    // ---- whom to ask ----------------------------------------------------------------------------

    /**
     * Chooses the member to ask next. That is the one that was named as the leader, unless it has
     * just failed: others may then still name it by mistake. Otherwise it is the one with the best
     * {@link #rank} whose turn was longest ago, so that no wrong advice can hide a member.
     *
     * @param named       as the leader by the member that is left; 0 for none
     * @param leaving     the member that was asked so far; it is chosen only if no other is of use
     * @param searchingNs for how long all calls have been refused
     */
    int choose(final int named, final int leaving, final long searchingNs) {
        final KnownMember leader = named == leaving ? null : find(named);
        if (leader != null && !hasFailedWithin(leader, settings.responseNs())) {
            return named;
        }
        KnownMember best = null;
        int bestRank = Integer.MAX_VALUE;
        for (int i = 0; i < all.size(); i++) {
            final KnownMember member = all.get(i);
            final int rank = rank(member, leaving, searchingNs);
            if (rank < bestRank || rank == bestRank && member.turn < best.turn) {
                best = member;
                bestRank = rank;
            }
        }
        return best.id;
    }

    /**
     * Lower is better. If the live members have known no leader for long, they may be cut off from
     * a majority that counts as dead, so each dead member is asked now and then.
     */
    private int rank(final KnownMember member, final int leaving, final long searchingNs) {
        final long longNs = LONG_SEARCH * settings.responseNs();
        final boolean isOpen = connect(member.id);
        if (isDead(member.id) && (searchingNs <= longNs || hasFailedWithin(member, longNs))) {
            return isOpen ? 2 : 4;
        }
        return member.id == leaving ? 3 : isOpen ? 0 : 1;
    }

    /** Whether to leave a follower that serves the client for this member, its leader. */
    boolean isWorthReturningTo(final int id) {
        final KnownMember member = find(id);
        return member != null && !isDead(id) && !hasFailedWithin(member, settings.responseNs())
                && connect(id);
    }

    boolean isDead(final int id) {
        final KnownMember member = find(id);
        return member.failures > 0 && member.messagesAtFailure == channel.messagesFrom(id)
                && hasFailedWithin(member, (long) Math.min((double) settings.deadNsMax(),
                        (double) settings.deadNsMin() * Math.pow(2, (member.failures - 1) / 2.0)));
    }

    private boolean hasFailedWithin(final KnownMember member, final long spanNs) {
        return member.failures > 0 && nowNs - member.failedNs < spanNs;
    }

    /** Returns whether the member is connected. If not, it begins or continues to connect. */
    boolean connect(final int id) {
        final boolean isOpen = channel.connect(id);
        final KnownMember member = find(id);
        if (isOpen ? member.said.equals(UNCONNECTED) : member.said.isEmpty()) {
            member.said = isOpen ? "" : UNCONNECTED;
        }
        return isOpen;
    }

    // ---- what they have done --------------------------------------------------------------------

    void onChosen(final int id) {
        find(id).turn = ++turns;
    }

    /** Records that some member has answered a call. */
    void onAnyAnswer() {
        answeredNs = nowNs;
    }

    /** Records that the member, which may have left by now, has answered or was elected. */
    void onAlive(final int id) {
        final KnownMember member = find(id);
        if (member != null) {
            member.failures = 0;
        }
    }

    /** Records that the member, which may have left by now, has refused a request for now. */
    void onRefusal(final int id, final Outcome refusal) {
        say(id, switch (refusal) {
            case NOT_LEADER -> "is not the leader";
            case OVERLOADED, BACK_PRESSURED -> "is overloaded";
            case STOPPED -> "is stopping";
            case OUT_OF_SEQUENCE -> "waits for an earlier command";
            case INDETERMINATE -> "lost its leader";
            default -> "answered " + refusal;
        });
    }

    /** Records for error messages that the member has not connected or answered so far. */
    void onSilence(final int id) {
        say(id, "does not answer");
    }

    private void say(final int id, final String words) {
        final KnownMember member = find(id);
        if (member != null) {
            member.said = words;
        }
    }

    /** Records that the member has not answered in time, or that its process has ended. */
    void onFailure(final int id) {
        final KnownMember member = find(id);
        final long messages = channel.messagesFrom(id);
        member.failures = messages == member.messagesAtFailure ? member.failures + 1 : 1;
        member.failedNs = nowNs;
        member.messagesAtFailure = messages;
        onSilence(id);
    }

    // ---- for error messages ---------------------------------------------------------------------

    /** Whether any member has answered within the time that a call may take. */
    boolean hasAnyAnswered() {
        return nowNs - answeredNs < settings.callNs();
    }

    boolean hearsOnlyAnotherCluster() {
        return !hasAnyAnswered()
                && all.stream().anyMatch(member -> relationOf(member) == History.Relation.FOREIGN);
    }

    /** Returns what a member's history is to the believed one. */
    History.Relation relationOf(final KnownMember member) {
        final History believed = choice.believed();
        final History its = member.history;
        return believed == null || its == null ? History.Relation.SAME : its.relationTo(believed);
    }

    /** Returns the members that have answered for the believed history. Any thread. */
    List<Peer> answering() {
        return all.stream().filter(member -> member.history != null
                && relationOf(member) == History.Relation.SAME)
                .map(member -> new Peer(member.id, addresses.getOrDefault(member.id, ""))).toList();
    }

    /** Returns the member's id and address, and where its requests really go. */
    String name(final int id) {
        final String address = addresses.getOrDefault(id, "");
        final String route = channel.routeTo(address);
        return "member " + id + (address.isEmpty() ? "" : " at " + address)
                + (route.isEmpty() ? "" : " (by " + route + ")");
    }

    /** Lists each member with its address and its last answer. */
    @Override
    public String toString() {
        final StringJoiner text = new StringJoiner(", ", "asked: ", "");
        for (final KnownMember member : all) {
            final String last = switch (relationOf(member)) {
                case SAME, REPLACES -> choice.believed() == null && member.history != null
                        ? "is not believed until the other addresses have had time to answer"
                        : member.isEmpty && member.failures == 0
                                ? "has no cluster log yet" : member.said;
                case REPLACED -> "has its data from before \"quorate recover\"";
                case RIVAL -> "is skipped because another \"quorate recover\" has kept it";
                case FOREIGN -> "is skipped because it belongs to another cluster with the same"
                        + " cluster.id: check its address";
            };
            text.add(name(member.id) + (last.isEmpty() ? "" : ", which " + last));
        }
        return text.toString();
    }
}
