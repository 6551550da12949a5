package io.quorate.node.apply;

import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import io.quorate.session.SessionTable;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stands before a state machine that is a {@link SenderListener}, and tells it the sender of each
 * command. Other state machines are called directly, so they pay nothing for it.
 */
final class SenderAnnouncer extends ForwardingStateMachine {
    private final SenderListener listener;
    private String sender = SenderListener.MEMBER;

    private SenderAnnouncer(final StateMachine machine, final SenderListener listener) {
        super(machine);
        this.listener = listener;
    }

    /**
     * Wraps the state machine so that it is told each command's sender; returns it unchanged if it
     * does not listen for senders.
     */
    static StateMachine before(final StateMachine machine) {
        final SenderListener listener = machine.ability(SenderListener.class);
        return listener == null ? machine : new SenderAnnouncer(machine, listener);
    }

    /**
     * Wraps {@code feed} so that a session's owner is announced as the sender of its commands.
     *
     * @param machine a result of {@link #before}
     * @param feed    applies a command to that state machine
     */
    static SessionApplier.Machine withOwners(final StateMachine machine, final SessionTable table,
            final SessionApplier.Machine feed) {
        if (!(machine instanceof SenderAnnouncer announcer)) {
            return feed;
        }
        return (index, buffer, offset, length) -> {
            announcer.sender = table.owner();
            final int replied = feed.execute(index, buffer, offset, length);
            announcer.sender = SenderListener.MEMBER;
            return replied;
        };
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        listener.onSender(sender);
        return machine.apply(index, command, offset, length, reply);
    }
}
