package io.quorate.node;

/** The counters of a node: its role, its positions, what it answered and what it dropped. */
public enum NodeCounter {
    /**
     * 1 once the node has stopped. It then counts as a follower that knows no leader, in a red
     * cluster. Positions, totals and measurements keep their last values.
     */
    STOPPED("stopped"),
    /** The ordinal of its {@link io.quorate.raft.Role}. */
    ROLE("role: 0 follower, 1 pre-candidate, 2 candidate, 3 leader"),
    /** The newest term that it knows. */
    TERM("term"),
    /** The leader of that term; 0 while none is known. */
    LEADER("leader"),
    /** The last entry in its log. */
    LAST_INDEX("lastIndex"),
    /** The last entry that is durable on its disk. */
    DURABLE_INDEX("durableIndex"),
    /** The last entry that it knows to be committed. */
    COMMIT_INDEX("commitIndex"),
    /** The last entry that was applied to its state machine. */
    APPLIED_INDEX("appliedIndex"),
    /** The first entry in its log; those before it were purged. */
    FIRST_INDEX("firstIndex"),
    /** The last entry that its newest snapshot covers; 0 while there is none. */
    SNAPSHOT_INDEX("snapshotIndex"),
    /** The entry that holds the newest configuration in its log. */
    CONFIGURATION_INDEX("configurationIndex"),
    /**
     * The newest heartbeat round of its term that a quorum has acknowledged; 0 if it does not lead.
     */
    CONFIRMED_ROUND("confirmedRound"),
    /** Peers that failed its health checks; 0 if it does not lead or does not check. */
    INACTIVE_PEERS("inactivePeers"),
    /** The ordinal of the {@link ClusterHealth} that it knows. */
    CLUSTER("cluster: 0 green, 1 yellow, 2 red"),
    /** Reads that are not yet answered. */
    READS_WAITING("reads waiting"),
    /** The ordinal of its {@link Health}. */
    HEALTH("health: 0 healthy, 1 slow disk, 2 slow apply, 3 slow loop, 4 diverged"),
    /** How often it began, as a leader, to transfer leadership for its health. */
    HAND_OVERS("health: handed over"),
    /** How long the oldest entry or the disk probe has waited for its disk, in microseconds. */
    DISK_WAIT_US("health: waits for the disk, us"),
    /** The age of the oldest entry that is committed and not applied, in microseconds. */
    APPLY_WAIT_US("health: waits to be applied, us"),
    /** Frames dropped: their length or type is impossible. */
    MALFORMED("dropped: malformed"),
    /** Frames dropped: this build does not know their wire version. */
    UNKNOWN_VERSION("dropped: unknown version"),
    /** Frames dropped: their checksum did not match. */
    CORRUPT("dropped: corrupt"),
    /** Frames dropped: they belong to another cluster. */
    WRONG_CLUSTER("dropped: wrong cluster"),
    /** Frames dropped: their sender is no member. */
    UNKNOWN_MEMBER("dropped: unknown member"),
    /** Frames dropped: they come from an earlier process of a member. */
    STALE_INCARNATION("dropped: stale incarnation"),
    /** Messages dropped: their entries were damaged or out of order. */
    MALFORMED_ENTRIES("dropped: malformed entries"),
    /** Messages dropped: they come from a storage that is not that member's own. */
    REFUSED("dropped: refused identity"),
    /** Frames that the transport accepted and lost, as the peer was not connected. */
    TRANSPORT_LOST("transport: lost"),
    /** Frames that the transport did not accept at the time. */
    TRANSPORT_REFUSED("transport: refused"),
    /** How often the connection to a peer was opened again. */
    TRANSPORT_RECONNECTS("transport: reconnects"),
    /** Errors that the transport has reported, such as those of its media driver. */
    TRANSPORT_ERRORS("transport: errors"),
    /**
     * When it last received a message of another leader, in nanoseconds of its own clock; 0 for
     * never.
     */
    LEADER_HEARD_NS("leader: heard last at, ns"),
    /**
     * When the last connection to a peer's process ended, in nanoseconds of the host's monotonic
     * clock.
     */
    LINK_ENDED_NS("link: ended last at, ns"),
    /** When it last started an election, by a pre-vote, in nanoseconds of its own clock. */
    SUSPECTED_NS("election: began last at, ns"),
    /** When it last became a candidate in a new term, by the same clock. */
    STOOD_NS("election: candidate last at, ns"),
    /** When it was last elected, by the same clock. */
    ELECTED_NS("election: won last at, ns"),
    /** When it last committed the first entry of a term that it leads, by the same clock. */
    ESTABLISHED_NS("election: first commit last at, ns"),
    /** Commands answered as {@link Outcome#COMMITTED}. */
    COMMITTED("answered: committed"),
    /** Commands and reads answered as {@link Outcome#NOT_LEADER}. */
    NOT_LEADER("answered: not leader"),
    /** Commands and reads answered as {@link Outcome#BACK_PRESSURED}. */
    BACK_PRESSURED("answered: back pressured"),
    /** Commands answered as {@link Outcome#INDETERMINATE}. */
    INDETERMINATE("answered: indeterminate"),
    /** Commands answered as {@link Outcome#SESSION_EXPIRED}. */
    SESSION_EXPIRED("answered: session expired"),
    /** Commands answered as {@link Outcome#SESSIONS_FULL}. */
    SESSIONS_FULL("answered: sessions full"),
    /** Commands answered as {@link Outcome#OUT_OF_SEQUENCE}. */
    OUT_OF_SEQUENCE("answered: out of sequence"),
    /** Commands answered as {@link Outcome#TOO_LARGE}. */
    TOO_LARGE("answered: too large"),
    /** Commands answered as {@link Outcome#UNSUPPORTED}. */
    UNSUPPORTED("answered: unsupported"),
    /** Requests forwarded to the leader. */
    FORWARDED("forwarded"),
    /** Requests and replies of the network that were dropped for lack of room. */
    REPLIES_LOST("clients: lost"),
    /** Open sessions. */
    SESSIONS("sessions"),
    /** Reads answered as {@link Outcome#ANSWERED}. */
    ANSWERED("answered: reads"),
    /** Lease reads for which the leader held no lease, so that a heartbeat round confirmed them. */
    LEASE_MISSED("reads: without lease"),
    /** Commands and reads answered as {@link Outcome#OVERLOADED}. */
    OVERLOADED("answered: overloaded"),
    /** Administrative requests answered as {@link Outcome#REFUSED}. */
    ORDERS_REFUSED("answered: refused"),
    /** {@link Breaker#IN_FLIGHT}: bytes in use. */
    IN_FLIGHT_BYTES("breaker in-flight: used, bytes"),
    /** {@link Breaker#IN_FLIGHT}: refused requests. */
    IN_FLIGHT_TRIPS("breaker in-flight: trips"),
    /** {@link Breaker#UNCOMMITTED}: bytes in use. */
    UNCOMMITTED_BYTES("breaker uncommitted: used, bytes"),
    /** {@link Breaker#UNCOMMITTED}: refused requests. */
    UNCOMMITTED_TRIPS("breaker uncommitted: trips"),
    /** {@link Breaker#BACKLOG}: bytes in use. */
    BACKLOG_BYTES("breaker backlog: used, bytes"),
    /** {@link Breaker#BACKLOG}: refused requests. */
    BACKLOG_TRIPS("breaker backlog: trips"),
    /** {@link Breaker#HEAP}: bytes in use, as of the newest measurement. */
    HEAP_BYTES("breaker heap: used, bytes"),
    /** {@link Breaker#HEAP}: refused requests. */
    HEAP_TRIPS("breaker heap: trips"),
    /** {@link Breaker#TOTAL}: bytes in use. */
    TOTAL_BYTES("breaker total: used, bytes"),
    /** {@link Breaker#TOTAL}: refused requests. */
    TOTAL_TRIPS("breaker total: trips"),
    /** 1 once it knows that the cluster's first upgrade is committed. */
    UPGRADED("upgraded"),
    /** The items, such as keys, of a {@link io.quorate.port.GrowingStateMachine}. */
    STATE_ITEMS("state: items"),
    /** The bytes that it takes. */
    STATE_BYTES("state: used, bytes"),
    /** This member's {@code max-state}; 0 if its state machine does not tell its size. */
    STATE_LIMIT("state: limit, bytes"),
    /** Commands that the state machine has executed since the process started. */
    EXECUTED("executed: commands"),
    /** The length of the snapshot that it receives or restores; 0 while there is none. */
    SNAPSHOT_LOADING_BYTES("snapshot being loaded: length, bytes"),
    /** The bytes of that snapshot that it has. */
    SNAPSHOT_RECEIVED_BYTES("snapshot being loaded: received, bytes"),
    /** The bytes of that snapshot that are restored. */
    SNAPSHOT_RESTORED_BYTES("snapshot being loaded: restored, bytes"),
    /** Requests that were refused, as their sender lacks the right. */
    DENIED("security: denied requests"),
    /** Members and clients that are connected in clear text although security is on. */
    CLEAR_TEXT("security: connections in clear text"),
    /** Dropped frames: damaged, repeated, sealed with no listed key, or in forbidden clear text. */
    TRANSPORT_REJECTED("security: rejected frames"),
    /** New lists of keys that were refused. */
    KEY_LISTS_REFUSED("security: refused lists"),
    /** The wire version whose formats the cluster writes, as far as it knows. */
    FORMAT_VERSION("format version"),
    /** How often it found damaged entries in its own log. */
    DAMAGE_IN_LOG("damage: in the log"),
    /** Snapshots of its own that it found damaged. */
    DAMAGE_IN_SNAPSHOTS("damage: in snapshots"),
    /** Messages, entries and snapshots that arrived damaged. */
    DAMAGE_RECEIVED("damage: received"),
    /** The term of the last entry in its log. */
    LAST_TERM("lastTerm"),
    /** The term of the entry before that one; the same if its log is empty. */
    TERM_BEFORE_LAST("termBeforeLast"),
    /**
     * When its failure detector last began to suspect a leader, in nanoseconds of its own clock; 0
     * for never. The election follows at {@link #SUSPECTED_NS}.
     */
    LEADER_SUSPECTED_NS("leader: suspected last at, ns"),
    /** 1 while it keeps an old list of keys because it has refused the newest one. */
    KEY_LIST_OUTDATED("security: list is outdated"),
    /** Always 0. It holds its place, because files and replies give the counters by position. */
    KEYS_UNUSED("security: keys are unused"),
    /** TCP connections that it has closed or refused: too many, foreign, mute or not reading. */
    TRANSPORT_EXPELLED("transport: expelled connections"),
    /** Repairs of its damaged log or snapshot that it has completed. */
    REPAIRS("damage: repairs"),
    /** 1 while it is getting back what a repair has cut off. */
    REPAIRING("damage: repairing"),
    /** The end of the newest interval of the log that another member has executed alike. */
    COMPARED_INDEX("comparedIndex"),
    /** Whether its replies differ from another voter's or the majority's, and what it does then. */
    DIVERGENCE("divergence: 0 none, 1 undecided, 2 alerts, 3 stopped");

    private final String label;

    NodeCounter(final String label) {
        this.label = label;
    }

    /** Its name in a counters file. */
    public String label() {
        return label;
    }
}
