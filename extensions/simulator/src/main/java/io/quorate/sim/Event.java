package io.quorate.sim;

import java.util.Locale;

/** What can happen to a node in a simulation, and how the trace tells it. */
public enum Event {
    /** A node's process starts: its storage was opened. */
    START("starts incarnation %2$d: term=%3$d last=%4$d"),
    /** A node's process ends. */
    CRASH("%1$s: %2$d entries lost, %3$d removed entries reappear"),
    /** A node's process pauses. */
    PAUSE("pauses for %2$d us, and its clock %1$s"),
    /** A duty cycle has changed the node's positions. */
    SETTLE("is %1$s term=%2$d last=%3$d durable=%4$d commit=%5$d"),
    /** The transport accepts a message. */
    SEND("sends to %2$d: "),
    /** The transport refuses a message for now: the node offers it again. */
    REFUSE("cannot send to %2$d now"),
    /** A message is lost on its way. */
    LOSE("loses a message to %2$d"),
    /** A request for a vote, or a pre-vote, arrives. */
    HEAR_REQUEST_VOTE("receives RequestVote from %2$d in its incarnation %3$d"),
    /** An answer to a request for a vote arrives. */
    HEAR_VOTE_REPLY("receives VoteReply from %2$d in its incarnation %3$d"),
    /** Entries or a heartbeat arrive. */
    HEAR_APPEND_ENTRIES("receives AppendEntries from %2$d in its incarnation %3$d"),
    /** An answer to entries arrives. */
    HEAR_APPEND_REPLY("receives AppendReply from %2$d in its incarnation %3$d"),
    /** A piece of a snapshot arrives. */
    HEAR_INSTALL_SNAPSHOT("receives InstallSnapshot from %2$d in its incarnation %3$d"),
    /** An answer to a piece of a snapshot arrives. */
    HEAR_SNAPSHOT_REPLY("receives SnapshotReply from %2$d in its incarnation %3$d"),
    /** A leader's request to start an election at once arrives. */
    HEAR_TIMEOUT_NOW("receives TimeoutNow from %2$d in its incarnation %3$d"),
    /** A check arrives. */
    HEAR_CHECK("receives Check from %2$d in its incarnation %3$d"),
    /** An answer to a check arrives. */
    HEAR_CHECK_REPLY("receives CheckReply from %2$d in its incarnation %3$d"),
    /** A member's request for a read index arrives. */
    HEAR_READ_REQUEST("receives ReadRequest from %2$d in its incarnation %3$d"),
    /** A leader's answer to such a request arrives. */
    HEAR_READ_REPLY("receives ReadReply from %2$d in its incarnation %3$d"),
    /** A frame arrives that is damaged, or of another cluster. */
    HEAR_DAMAGED("receives a frame that is damaged or from another cluster"),
    /** The disk has made entries durable. */
    SYNC_LOG("has entries up to %2$d on disk"),
    /** The disk has made a snapshot durable. */
    SYNC_SNAPSHOT("has a snapshot of entry %2$d on disk"),
    /** The state machine is given a snapshot. */
    RESTORE("restores its state from a snapshot of entry %2$d"),
    /** The disk has made term and vote durable. */
    SYNC_VOTE("has its hard state on disk: term=%2$d vote=%3$d"),
    /** The disk takes its time. */
    STALL("has a disk that stalls for %2$d us"),
    /** Entries are removed from the log's end. */
    TRUNCATE("removes %3$d entries, starting at %2$d"),
    /** A client submits a command. */
    SUBMIT("is given command %2$d"),
    /** A client is answered. */
    ANSWER("answers command %2$d: %1$s %3$d"),
    /** A client reads. */
    READ("is asked for read %2$d: %1$s"),
    /** A reader is answered. */
    READ_ANSWER("answers read %2$d: %1$s at %3$d"),
    /** The state machine is fed. */
    APPLY("applies entry %2$d, command %3$d"),
    /** An unhealthy leader begins to transfer its leadership. */
    HAND_OVER("transfers leadership because its health is %1$s"),
    /** Something happens to the network, or to all nodes at once. */
    WEATHER("%1$s %2$d %3$d");

    private final String format;

    Event(final String format) {
        this.format = format;
    }

    /** A hash of the event's name, which stays the same when events are added. */
    public int mark() {
        return name().hashCode();
    }

    public String tell(final String label, final long a, final long b, final long c, final long d) {
        final String told = String.format(Locale.ROOT, format, label, a, b, c, d);
        return this == SEND ? told + String.format(Locale.ROOT, label, b, c, d) : told;
    }
}
