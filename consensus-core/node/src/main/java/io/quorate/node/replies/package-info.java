/**
 * Internal: replies on their way back. {@link io.quorate.node.replies.PendingCommands} knows which
 * request waits for which entry, {@link io.quorate.node.replies.ResponseRouter} sends its reply to
 * a submitter of this process or to a client of the network.
 *
 * <p><b>Answers have reserved space.</b> A submitter has a window of unanswered commands and a ring
 * with room for all their answers, reserved when a command is accepted. So the duty cycle never
 * waits for a slow submitter and drops no answer. When the node stops, the submitter itself reports
 * every command that is still in its window as {@code INDETERMINATE}. A command is
 * {@code COMMITTED} only if it was applied with the term in which this node appended it.
 *
 * <p>The ring takes replies of up to 1 KiB, and of down to 128 bytes where the window is very
 * large. Longer ones go to a chain of chunks on the heap that grows as they come
 * ({@code ReplyOverflowQueue}), up to a quarter of the heap for one submitter. Beyond that the
 * answer says in words that there was no room.
 */
@Internal
package io.quorate.node.replies;

import io.quorate.Internal;
