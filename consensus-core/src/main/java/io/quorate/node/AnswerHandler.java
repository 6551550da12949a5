package io.quorate.node;

/** Receives a node's answers. */
@FunctionalInterface
public interface AnswerHandler {
    /**
     * Receives the one answer to a command that was accepted. The handler may submit again at once.
     *
     * @param answer valid only during the call
     */
    void onAnswer(Answer answer);
}
