/**
 * Commands, queries and replies as objects instead of bytes. A {@link
 * io.quorate.typed.TypedClient} sends them, a {@link io.quorate.typed.TypedStateMachine} handles
 * them, and both are given the same {@link io.quorate.typed.Codec}. It is a layer on the calls with
 * buffers, and allocates for each call.
 *
 * <p><b>A member stops at a committed command that it cannot read.</b> Refusing it would be an
 * answer that depends on the member's version, and a replay by a newer version would execute it.
 * So such a command is kept out of the log: the leader decodes each command before it appends it,
 * and the client asks all members before it uses something new ({@code MemberChecks}).
 *
 * <p>Format 2 only adds to format 1, so one reader serves both. {@code Encoding} tells which of
 * them is written.
 */
package io.quorate.typed;
