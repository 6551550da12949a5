/**
 * The transport {@code loopback}: members and clients within one JVM, connected by lock-free ring
 * buffers. Tests and embedded clusters use it, and measurements, to see what a real network costs.
 *
 * <p>A {@link io.quorate.internal.loopback.LoopbackLink} connects one incarnation of a sender with
 * one incarnation of a receiver, whose {@link io.quorate.internal.loopback.LoopbackInbox} polls
 * all its links. When a member closes, its inbox is dropped with all unread messages; its next
 * incarnation starts with an empty one.
 *
 * <p>For users: {@link io.quorate.internal.loopback.LoopbackNetwork} and what it opens.
 */
package io.quorate.internal.loopback;
