package io.quorate.check;

/**
 * What is expected of one key: a machine that takes one call after the other. It must be
 * deterministic, and its states must have {@code equals} and {@code hashCode}.
 *
 * @param <S> its states, immutable
 * @param <C> calls, each with the answer it got
 */
public interface Model<S, C> {
    /** The state of a key before its first operation. */
    S initial();

    /**
     * Applies a call to a state, and returns the next state.
     *
     * @param isAnswered false if the call's answer is unknown, and so must be ignored
     * @return null if the call's answer is impossible in this state
     */
    S step(S state, C call, boolean isAnswered);
}
