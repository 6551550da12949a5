package io.quorate.internal.abilities;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Which of Quorate's own requests a state machine serves. The command line asks for that first,
 * because a command that a state machine cannot parse may stop every member. A state machine that
 * serves some returns this as an {@code StateMachine.ability}.
 *
 * @param store the commands and queries of the key-value store
 * @param locks those of locks and watches
 */
public record BuiltInServices(Support store, Support locks) {
    /** Those of a key-value store alone. */
    public static final BuiltInServices STORE = new BuiltInServices(Support.YES, Support.NO);
    /** How a request of locks and watches begins: no UTF-8, "QLOCKS", format 1. */
    public static final long LOCKS_MAGIC = 0xC0_51_4C_4F_43_4B_53_01L;
    /** Why a member refuses such a command, or stops at it. */
    public static final String NO_LOCKS = "this member's state machine has no locks, watches or"
            + " Store; wrap it in Coordinator.around on all members";

    /** Whether a service is there. A member's status has the ordinals. */
    public enum Support {
        /** A wrapper may pass requests elsewhere, or the member runs a build that does not say. */
        UNKNOWN,
        NO,
        YES
    }

    /** Returns what a state machine serves, given its ability of this type, which may be null. */
    public static BuiltInServices orNone(final BuiltInServices ability) {
        return ability == null ? new BuiltInServices(Support.NO, Support.NO) : ability;
    }

    /** Whether a command is one of locks and watches. */
    public static boolean isForLocks(final DirectBuffer command, final int offset,
            final int length) {
        return length > Long.BYTES && command.getLong(offset, ByteOrder.BIG_ENDIAN) == LOCKS_MAGIC;
    }
}
