package io.quorate.internal.abilities;

/**
 * Optional: a state machine whose replies are compared between members by their values, because
 * their bytes may differ. It returns this as an {@code StateMachine.ability}.
 */
@FunctionalInterface
public interface ValuedReplies {
    /** Takes the value of a reply, during the {@code apply} that writes it. */
    @FunctionalInterface
    interface Sink {
        /**
         * Records a reply.
         *
         * @param shape    the same on all members whose replies to this command have the same type
         * @param checksum the same for equal values
         */
        void onReply(long shape, long checksum);
    }

    /** Called once, before any command. */
    void reportTo(Sink sink);
}
