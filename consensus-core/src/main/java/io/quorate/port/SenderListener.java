package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns who sent each command and query, and
 * can refuse by its reply. The sender of a command is the owner of its session, which is in the
 * log. So it is the same on all members and after a replay.
 */
public interface SenderListener {
    /**
     * The sender is not known: it used no key, or opened its session before security was on or the
     * cluster was upgraded. It is the empty string, which is no key's name.
     */
    String UNKNOWN = "";
    /**
     * A program in a member's own process sent it, by a submitter or a caller. This is no key's
     * name. It holds for all commands without a session, which clients cannot send under
     * {@code security = required}.
     */
    String MEMBER = "(member)";

    /**
     * Called before each {@link StateMachine#apply} and each {@link StateMachine#query}.
     *
     * @param name the name of the sender's key, {@link #MEMBER} or {@link #UNKNOWN}
     */
    void onSender(String name);
}
