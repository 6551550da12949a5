/**
 * The transport {@code loopback}: members and clients within one JVM, connected by lock-free ring
 * buffers. Tests and embedded clusters use it, and measurements, to see what a real network costs.
 *
 * <p>A {@code LoopbackLink} connects one incarnation of a sender with
 * one incarnation of a receiver, whose {@code LoopbackInbox} polls
 * all its links. When a member closes, its inbox is dropped with all unread messages; its next
 * incarnation starts with an empty one.
 */
package io.quorate.internal.loopback;
