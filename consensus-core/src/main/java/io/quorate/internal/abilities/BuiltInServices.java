package io.quorate.internal.abilities;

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
}
