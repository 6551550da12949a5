package io.quorate.port;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.BuiltInServices.Support;
import io.quorate.internal.abilities.Placement;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Passes every call on to another state machine, those of its optional interfaces too. Extend it to
 * change some of the calls.
 *
 * <p>Register all typed handlers in the one state machine that you pass to the constructor. The
 * member cannot see a second typed state machine inside the wrapper. The leader would append that
 * one's commands without checking that it can decode them.
 */
public abstract class ForwardingStateMachine implements StateMachine {
    /** The state machine that gets the calls. */
    protected final StateMachine machine;

    /** Passes calls on to {@code machine}. */
    protected ForwardingStateMachine(final StateMachine machine) {
        this.machine = machine;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        return machine.apply(index, command, offset, length, reply);
    }

    /**
     * Whether {@link #apply} may pass on other bytes than it gets, or pass them elsewhere. That is
     * assumed if a subclass overrides it. The leader cannot check typed commands then.
     * Return false if you only watch the commands.
     *
     * <p>While this returns true, a typed command that cannot be decoded stops all
     * members. A typed client makes up for that as far as it can.
     * It asks one member before each command whose types differ from those of some member, or are
     * not supported by the codec for records. That member is usually the leader. It can also be a
     * follower, whose program may give a different answer.
     */
    protected boolean changesCommands() {
        try {
            return getClass().getMethod("apply", long.class, DirectBuffer.class, int.class,
                    int.class, MutableDirectBuffer.class)
                    .getDeclaringClass() != ForwardingStateMachine.class;
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns the innermost state machine that commands reach unchanged.
     *
     * @hidden
     */
    public static StateMachine reachedUnchanged(final StateMachine outermost) {
        return outermost instanceof ForwardingStateMachine wrapper && !wrapper.changesCommands()
                ? reachedUnchanged(wrapper.machine) : outermost;
    }

    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        return machine.query(query, offset, length, reply);
    }

    @Override
    public SnapshotView snapshot() {
        return machine.snapshot();
    }

    @Override
    public void beginRestore() {
        machine.beginRestore();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        machine.restore(record, offset, length);
    }

    /**
     * Returns this object if it implements the optional interface {@code type}, else asks the
     * wrapped state machine. A subclass that implements the interface must forward its calls
     * itself.
     */
    @Override
    public <T> T ability(final Class<T> type) {
        if (type == BuiltInServices.class && changesCommands()) {
            return type.cast(new BuiltInServices(Support.UNKNOWN, Support.UNKNOWN));
        }
        if (type == Placement.class && changesCommands()) {      // its keys may be other ones
            return null;
        }
        return type.isInstance(this) ? type.cast(this) : machine.ability(type);
    }
}
