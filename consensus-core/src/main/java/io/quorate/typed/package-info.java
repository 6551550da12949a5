/**
 * Commands, queries and replies as objects instead of bytes. A {@link
 * io.quorate.typed.TypedClient} sends them, a {@link io.quorate.typed.TypedStateMachine} handles
 * them, and both are given the same {@link io.quorate.typed.Codec}. It is a layer on the calls with
 * buffers, and allocates for each call.
 */
package io.quorate.typed;
