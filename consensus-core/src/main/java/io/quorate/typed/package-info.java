/**
 * Commands, queries and replies as objects instead of bytes. A {@link
 * io.quorate.typed.TypedClient} sends them, a {@link io.quorate.typed.TypedStateMachine} handles
 * them, and both are given the same {@link io.quorate.typed.Codec}. It is a layer on the calls with
 * buffers, and allocates for each call.
 *
 * <p><b>A member stops at a typed command that it cannot read.</b> Refusing it would be an answer
 * that depends on the member's version, and a replay by a newer version would execute it. The
 * client asks before the first use, so that a mistake fails a call instead.
 */
package io.quorate.typed;
