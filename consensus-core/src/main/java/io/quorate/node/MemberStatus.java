package io.quorate.node;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.BuiltInServices.Support;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The status that a member published at the end of its newest duty cycle. This is the body of the
 * reply to {@link io.quorate.wire.ClientRequest#STATUS}.
 * <pre>
 *  0       4       8       12      16      20      24      28      32
 *  +-------+-------+-------+-------+-------+-------+-------+-------+
 *  |  id   | role  |voting |leader | health|cluster|     term      |
 *  +-------+-------+-------+-------+-------+-------+---------------+
 *  |first, last, durable, commit, applied, snapshot, configuration |
 *  +-------+-------+---------------+---------------+---------------+ 88
 *  |upgrade|formats|  state items  |  state bytes  |  state limit  |
 *  +-------+-------+---------------+---------------+---------------+ 120
 *  |snapshot length|   received    |   restored    | version, 32 bytes of ASCII, 0 behind it
 *  +---------------+---------------+---------------+---------------+ 176
 *  |   last term   |the term before|
 *  +---------------+---------------+ 192
 * </pre>
 * The last two bytes of {@code formats} say whether the state machine has the store and locks.
 *
 * @param id        the member
 * @param role      its role
 * @param memberRole whether it votes, as far as it knows; {@link MemberRole#NONE} if it is no
 *                  member
 * @param leaderId  the leader as far as it knows; 0 if it knows none
 * @param health    its health
 * @param cluster   the health of its cluster
 * @param term      the newest term that it knows
 * @param positions the positions in its log
 * @param upgrade   how far it is in the upgrade of its cluster
 * @param state     the size of its state machine
 * @param loading   how far it is with a snapshot that it receives or restores
 * @param version   its version of Quorate
 * @param formats   the formats that its build reads, and those that its cluster writes
 * @param lastTerm  the term of its log's last entry
 * @param termBeforeLast the term of the entry before that one; {@code lastTerm} if there is none
 */
public record MemberStatus(int id, Role role, MemberRole memberRole, int leaderId, Health health,
        ClusterHealth cluster, long term, Positions positions, UpgradeState upgrade,
        StateSize state, Loading loading, String version, Formats formats, long lastTerm,
        long termBeforeLast) {
    /**
     * The formats of a member, as wire versions; docs/internals/formats.md lists them.
     *
     * @param newest   the newest that its build reads
     * @param inEffect the newest whose upgrade it knows to be committed
     */
    public record Formats(int newest, int inEffect) {
        /** Whether the member's build lacks formats that the caller's has. */
        public boolean isOldBuild() {
            return newest < Message.NEWEST_VERSION;
        }

        /** Whether the member's build has formats that its cluster does not write yet. */
        public boolean isUpgradeDue() {
            return inEffect < newest;
        }

        private UpgradeState state() {
            if (isOldBuild()) {
                return UpgradeState.OLD_BUILD;
            }
            return isUpgradeDue() ? UpgradeState.NOT_UPGRADED : UpgradeState.UPGRADED;
        }
    }

    /**
     * The progress of a snapshot that a member receives, and then restores.
     *
     * @param bytes         its length; 0 while there is no such snapshot
     * @param receivedBytes how much of it the member has
     * @param restoredBytes how much of it the state machine has
     */
    public record Loading(long bytes, long receivedBytes, long restoredBytes) {
        /** Of a member that loads no snapshot. */
        public static final Loading NONE = new Loading(0, 0, 0);
    }

    /**
     * The size of a {@link io.quorate.port.GrowingStateMachine}.
     *
     * @param items      how many items, such as keys, it has
     * @param bytes      the memory that it takes
     * @param limitBytes the member's {@code max-state}
     */
    public record StateSize(long items, long bytes, long limitBytes) {
        /** Of a state machine that does not tell its size. */
        public static final StateSize UNKNOWN = new StateSize(0, 0, 0);
    }

    /**
     * Positions in a member's log.
     *
     * @param first         the lowest entry that it holds
     * @param last          the highest entry
     * @param durable       the last entry that is durable on its disk
     * @param commit        the last entry that it knows to be committed
     * @param applied       the last entry that was applied to its state machine
     * @param snapshot      the last entry that its newest snapshot covers; 0 if it has none
     * @param configuration the entry that holds its newest configuration
     */
    public record Positions(long first, long last, long durable, long commit, long applied,
            long snapshot, long configuration) {
    }

    /**
     * The length of an encoded status, in bytes.
     *
     * @hidden
     */
    public static final int LENGTH = 192;
    private static final int ID = 0;
    private static final int ROLE = 4;
    private static final int MEMBER_ROLE = 8;
    private static final int LEADER = 12;
    private static final int HEALTH = 16;
    private static final int CLUSTER = 20;
    private static final int TERM = 24;
    private static final int UPGRADED = 88;
    private static final int NEWEST_FORMAT = 92;         // a byte each
    private static final int FORMAT_IN_EFFECT = 93;
    private static final int STORE = 94;                 // a byte each; 0 if it does not say
    private static final int LOCKS = 95;
    private static final int STATE = 96;
    private static final int VERSION = 144;
    private static final int VERSION_BYTES = 32;
    private static final int LAST_TERM = 176;
    private static final int TERM_BEFORE_LAST = 184;
    private static final Role[] ROLES = Role.values();
    private static final MemberRole[] MEMBER_ROLES = MemberRole.values();
    private static final Health[] HEALTHS = Health.values();
    private static final ClusterHealth[] CLUSTERS = ClusterHealth.values();
    private static final NodeCounter[] FROM_TERM = {NodeCounter.TERM, NodeCounter.FIRST_INDEX,
        NodeCounter.LAST_INDEX, NodeCounter.DURABLE_INDEX, NodeCounter.COMMIT_INDEX,
        NodeCounter.APPLIED_INDEX, NodeCounter.SNAPSHOT_INDEX, NodeCounter.CONFIGURATION_INDEX};
    private static final NodeCounter[] FROM_STATE = {NodeCounter.STATE_ITEMS,
        NodeCounter.STATE_BYTES, NodeCounter.STATE_LIMIT, NodeCounter.SNAPSHOT_LOADING_BYTES,
        NodeCounter.SNAPSHOT_RECEIVED_BYTES, NodeCounter.SNAPSHOT_RESTORED_BYTES};

    /**
     * Encodes a member's status into {@code target}.
     *
     * @hidden
     */
    @SuppressWarnings("EnumOrdinal")
    public static void write(final MutableDirectBuffer target, final int id,
            final MemberRole memberRole, final NodeCounters counters, final String version) {
        putInt(target, ID, id);
        putInt(target, ROLE, counters.get(NodeCounter.ROLE));
        putInt(target, MEMBER_ROLE, memberRole.ordinal());
        putInt(target, LEADER, counters.get(NodeCounter.LEADER));
        putInt(target, HEALTH, counters.get(NodeCounter.HEALTH));
        putInt(target, CLUSTER, counters.get(NodeCounter.CLUSTER));
        putInt(target, UPGRADED, counters.get(NodeCounter.UPGRADED));
        target.putByte(NEWEST_FORMAT, Message.NEWEST_VERSION);
        target.putByte(FORMAT_IN_EFFECT, (byte) counters.get(NodeCounter.FORMAT_VERSION));
        putLongs(target, TERM, FROM_TERM, counters);
        putLongs(target, STATE, FROM_STATE, counters);
        target.putStringWithoutLengthAscii(VERSION, version, 0, VERSION_BYTES);
        target.putLong(LAST_TERM, counters.get(NodeCounter.LAST_TERM), LITTLE_ENDIAN);
        target.putLong(TERM_BEFORE_LAST, counters.get(NodeCounter.TERM_BEFORE_LAST), LITTLE_ENDIAN);
    }

    /**
     * Adds what the member's state machine serves to an encoded status.
     *
     * @hidden
     */
    @SuppressWarnings({"EnumOrdinal", "exports"})
    public static void writeServices(final byte[] status, final BuiltInServices services) {
        status[STORE] = (byte) services.store().ordinal();
        status[LOCKS] = (byte) services.locks().ordinal();
    }

    /**
     * Reads what the member's state machine serves from an encoded status.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public static BuiltInServices servicesIn(final byte[] status) {
        return new BuiltInServices(supportAt(status, STORE), supportAt(status, LOCKS));
    }

    @SuppressWarnings("EnumOrdinal")
    private static Support supportAt(final byte[] status, final int at) {
        return Support.values()[status[at]];
    }

    private static void putLongs(final MutableDirectBuffer target, final int at,
            final NodeCounter[] which, final NodeCounters counters) {
        for (int i = 0; i < which.length; i++) {
            target.putLong(at + i * Long.BYTES, counters.get(which[i]), LITTLE_ENDIAN);
        }
    }

    private static void putInt(final MutableDirectBuffer target, final int at, final long value) {
        target.putInt(at, (int) value, LITTLE_ENDIAN);
    }

    /** The value of a counter that is part of the status; 0 for all others. */
    @SuppressWarnings("EnumOrdinal")
    public long counter(final NodeCounter counter) {
        return switch (counter) {
            case ROLE -> role.ordinal();
            case LEADER -> leaderId;
            case HEALTH -> health.ordinal();
            case CLUSTER -> cluster.ordinal();
            case TERM -> term;
            case FIRST_INDEX -> positions.first;
            case LAST_INDEX -> positions.last;
            case LAST_TERM -> lastTerm;
            case TERM_BEFORE_LAST -> termBeforeLast;
            case DURABLE_INDEX -> positions.durable;
            case COMMIT_INDEX -> positions.commit;
            case APPLIED_INDEX -> positions.applied;
            case SNAPSHOT_INDEX -> positions.snapshot;
            case CONFIGURATION_INDEX -> positions.configuration;
            case UPGRADED -> formats.inEffect >= UpgradeEntry.FIRST_VERSION ? 1 : 0;
            case FORMAT_VERSION -> formats.inEffect;
            case STATE_ITEMS -> state.items;
            case STATE_BYTES -> state.bytes;
            case STATE_LIMIT -> state.limitBytes;
            case SNAPSHOT_LOADING_BYTES -> loading.bytes;
            case SNAPSHOT_RECEIVED_BYTES -> loading.receivedBytes;
            case SNAPSHOT_RESTORED_BYTES -> loading.restoredBytes;
            default -> 0;
        };
    }

    /**
     * Reads the body of a reply.
     *
     * @throws IllegalArgumentException if it is no status
     */
    public static MemberStatus of(final byte[] bytes) {
        final DirectBuffer body = new UnsafeBuffer(bytes);
        if (bytes.length < LENGTH) {
            throw new IllegalArgumentException("a member's status must have " + LENGTH
                    + " bytes or more, not " + bytes.length);
        }
        final long[] log = longsAt(body, TERM, FROM_TERM.length);
        final long[] state = longsAt(body, STATE, FROM_STATE.length);
        final Formats formats = new Formats(bytes[NEWEST_FORMAT], bytes[FORMAT_IN_EFFECT]);
        return new MemberStatus(body.getInt(ID, LITTLE_ENDIAN), oneOf(ROLES, body, ROLE),
                oneOf(MEMBER_ROLES, body, MEMBER_ROLE), body.getInt(LEADER, LITTLE_ENDIAN),
                oneOf(HEALTHS, body, HEALTH), oneOf(CLUSTERS, body, CLUSTER), log[0],
                new Positions(log[1], log[2], log[3], log[4], log[5], log[6], log[7]),
                formats.state(), new StateSize(state[0], state[1], state[2]),
                new Loading(state[3], state[4], state[5]),
                body.getStringWithoutLengthAscii(VERSION, VERSION_BYTES).trim(), formats,
                body.getLong(LAST_TERM, LITTLE_ENDIAN),
                body.getLong(TERM_BEFORE_LAST, LITTLE_ENDIAN));
    }

    private static long[] longsAt(final DirectBuffer body, final int at, final int count) {
        final long[] values = new long[count];
        Arrays.setAll(values, i -> body.getLong(at + i * Long.BYTES, LITTLE_ENDIAN));
        return values;
    }

    private static <E> E oneOf(final E[] all, final DirectBuffer body, final int at) {
        final int ordinal = body.getInt(at, LITTLE_ENDIAN);
        if (ordinal < 0 || ordinal >= all.length) {
            throw new IllegalArgumentException("a member's status has the value " + ordinal
                    + " at offset " + at + ", which this version does not know");
        }
        return all[ordinal];
    }
}
