package io.quorate.sim;

/** The faults that a simulation injects. Each is counted when it took effect. */
public enum Fault {
    /** A frame did not arrive. */
    LOSS,
    /** A frame arrived twice. */
    DUPLICATION,
    /** A frame of long ago arrived once more. */
    REPLAY,
    /** A frame overtook an earlier one of its lane. */
    REORDERING,
    /** A frame took far longer than usual. */
    DELAY,
    /** Bits of a frame were flipped. */
    CORRUPTION,
    /** A sound frame of another cluster arrived. */
    FOREIGN_FRAME,
    /** The transport accepted no message for a moment. */
    BACK_PRESSURE,
    /** The cluster fell into two halves. */
    PARTITION,
    /** One node could send and not receive, or receive and not send. */
    ONE_WAY_PARTITION,
    /** One node was cut off, the leader as a rule. */
    ISOLATION,
    /** The cluster fell into two halves, and one node was connected to both. */
    BRIDGE,
    /** Each node was connected to its two neighbours only. */
    RING,
    /** A partition came and went as often as elections do. */
    FLAPPING,
    /** A leader was cut off and paused, and went on when others had been elected. */
    SLEEPING_LEADER,
    /** A process ended between two duty cycles. */
    CRASH,
    /** A process was stopped cleanly, and its storage closed. */
    STOP,
    /** A process ended within a duty cycle, between two calls of a port. */
    CRASH_WITHIN_CYCLE,
    /** All processes ended at once. */
    CRASH_OF_ALL,
    /** A crash took entries that were not durable. */
    LOST_ENTRIES,
    /** A crash brought entries back that had been removed. */
    RETURNED_ENTRIES,
    /** A crash took a term or vote that was not durable. */
    LOST_VOTE,
    /** A crash took a snapshot that was written and not yet durable. */
    LOST_SNAPSHOT,
    /** The disk made nothing durable for a while. */
    DISK_STALL,
    /** The disk failed, and the node with it. */
    DISK_ERROR,
    /** The log had no room for a while. */
    NO_ROOM,
    /** A process paused while its clock went on. */
    PAUSE,
    /** A process paused within a duty cycle, between a decision and the message about it. */
    PAUSE_WITHIN_CYCLE,
    /** A leader paused, and read the replies to its last messages when others led. */
    UNREAD_ANSWERS,
    /** A process paused, and its clock with it, as when a machine is suspended. */
    SUSPENSION,
    /** A leader was asked to transfer its leadership. */
    TRANSFER,
    /** Applying commands took its time. */
    SLOW_WORK,
    /** A clock ran too fast or too slow. */
    CLOCK_DRIFT,
    /** A clock passed the highest number that a long can hold. */
    CLOCK_WRAP,
    /** A frame arrived from an earlier life of its sender. */
    STALE_INCARNATION,
    /** Members came, went or changed their roles. */
    MEMBERSHIP_CHANGE,
    /** A change of members was interrupted: its leader led no more. */
    CHANGE_INTERRUPTED,
    /** A client's session ended while it had commands. */
    SESSION_ENDED,
    /** A client repeated a command that had been answered, and got the same reply. */
    REPETITION,
    /** A node refused a request, as a breaker tripped. */
    OVERLOAD,
    /** A process learned at once, by its liveness connection, that another one had ended. */
    LOST_LINK,
    /** Commands of all sizes, some of sessions and some not, reached one member at one moment. */
    MIXED_TRAFFIC(1),
    /** The answer to a command or a query was longer than an answer may be. */
    LONG_ANSWER(0.3),
    /** A wall clock was set forward or back by up to a day. */
    WALL_CLOCK_STEP(0.2),
    /** A state machine took its time for a record of a snapshot, and seconds for all. */
    SLOW_RESTORE(0.12),
    /** Hours passed without a command, and then each member was restarted in turn. */
    QUIET_HOURS(0.08),
    /** All members were down for hours. */
    LONG_OUTAGE(0.08),
    /** A founding member started for the first time long after the others. */
    LATE_FOUNDER(0.2),
    /** A member's disk was lost; it was removed, started with an empty one and added again. */
    REPLACED_DISK(0.25),
    /** A member's disk was put back to an older copy of itself. */
    RESTORED_DISK(0.2),
    /** A partition was healed in one direction first. */
    HALF_MENDED(0.3),
    /** A message and its answer took as long as a heartbeat interval. */
    LONG_ROUND_TRIP(0.15),
    /** Members had different priorities, some of them 0. */
    PRIORITIES(0.25),
    /** Members had different timeouts, detectors and limits. */
    MIXED_SETTINGS(0.3),
    /** Members had different limits in their files, and other ones after each start. */
    MIXED_LIMITS(0.3),
    /** A cluster of old builds got new ones, member by member and back, and was upgraded. */
    UPGRADE(0.25),
    /** A majority was lost for good, and an operator made the others a cluster. */
    RECOVERY(0.2),
    /** A member, or all at once, started again at another address. */
    MOVED_MEMBER(0.15),
    /** A member's file had an old or wrong address for another member. */
    DIFFERING_FILES(0.15),
    /** A copy of a member ran beside it, at an address of its own. */
    CLONE(0.15),
    /** The production client had commands executed over connections that break and stall. */
    CLIENT(0.3),
    /** A standalone member paused or stopped while empty members that list it ran beside it. */
    EMPTY_BESIDE_OLD(0.08),
    /** A leader refused a command, as the state had reached {@code max-state}. */
    FULL_STATE(0.1),
    /** A repeated command went without its reply, as sessions held all {@code session.replies}. */
    UNKEPT_REPLY(0.1),
    /** Some members had keys, and a command of a session with an owner was executed. */
    SESSION_OWNERS(0.1),
    /**
     * Acknowledged writes were lost, and an operator recovered members or restored a backup. It
     * happens after the run, in a second cluster with the simulator's own state machine.
     */
    ACCEPTED_LOSS(0.3),
    /** A member's links carried heartbeats, and dropped all messages with entries. */
    LONG_MESSAGES_LOST(0.15),
    /** A member's duty cycles were further apart than heartbeats. */
    SLOW_CYCLES(0.15),
    /** The links to a member held its messages back, and delivered them in bursts. */
    BURSTS(0.15),
    /** Some members reached each other only through a third one, for a long time. */
    PARTIAL_PARTITION(0.15),
    /** A founder that was ordered to give up a lost log ended before it had sent its own. */
    FAILED_FOUNDER(0.1),
    /** A call of a state machine took up to several timeouts, while a second thread stood in. */
    SLOW_CALL(0.3),
    /** A member found its log or snapshot damaged, and repaired itself from the others. */
    DAMAGED_FILE(0.4),
    /** Empty members had no vote, and only an operator's order founded the cluster. */
    ORDERED_FOUNDING(0.5),
    /** A member executed a command differently from the others, in a cluster after the run. */
    DIVERGENT_MEMBER(0.1),
    /** A client sent ten times what the members could execute, in a cluster after the run. */
    LASTING_OVERLOAD(0.05),
    /** One address of a client belonged to another cluster, in a cluster after the run. */
    FOREIGN_ADDRESS(0.1);

    private final double share;
    private final boolean hasSwitch;

    /** A fault that any run may have. */
    Fault() {
        share = 1;
        hasSwitch = false;
    }

    /** A fault that a run has or not. */
    Fault(final double share) {
        this.share = share;
        hasSwitch = true;
    }

    /**
     * Whether {@link Simulation#with} and {@link Simulation#without} can turn this fault on and
     * off.
     */
    public boolean hasSwitch() {
        return hasSwitch;
    }

    /** Returns the probability, from 0 to 1, that a run has this fault by default. */
    public double share() {
        return share;
    }
}
