/**
 * Client sessions: they let a cluster execute a command exactly once, even if its client sends it
 * again (thesis §6.3).
 *
 * <p>All members decide alike, as only the log's entries matter: time, too, is what leaders write
 * into them. The session table is part of each snapshot, like the state machine.
 *
 * <p>A session is the index of the log entry that opened it. Each member applies session entries to
 * the same table: a new command is executed and its answer stored, a repeated one gets the stored
 * answer, and commands of an expired session are never executed. The leader stamps entries with the
 * time, and the log's time is the highest stamp so far. A new leader continues from that stamp at
 * the rate of its monotonic clock, which does not count while no leader is known
 * ({@code LogClock}). So neither an outage nor a wrong wall clock ends sessions or keeps them open.
 * The limits ({@code session.max}, {@code .window}, {@code .timeout}, {@code .replies},
 * {@code max-reply}) are stored in the entry that opens a session, so members with different
 * settings agree.
 *
 * <p>A new history ends all sessions. It uses log indexes again, so it adds its own id to those of
 * its sessions ({@code HistoryState}). Clients treat a session's id as opaque,
 * so those of every build are told that their session has expired.
 *
 * <p>A session executes commands in the order of their numbers. After a session has expired, a
 * client sends a command again in the next session only if it provably was not executed: it never
 * left the client, or each attempt was refused before the next was sent, or an earlier command of
 * the same session was not executed. Otherwise its outcome is {@code INDETERMINATE}.
 *
 * <p>A session takes 64 bytes and an answer of up to 32 bytes another 64: a million sessions with
 * one answer each stay below 129 MiB. Longer answers are kept up to {@code session.replies} in all,
 * and freed as soon as the log shows that their client has them, so that a member counts the same
 * after a snapshot. An answer without room is still sent; only its repetition fails. Refusing the
 * command instead would let one dead client stop all others until its session expires.
 *
 * <p>The owner is in the entry that opens a session, and in no other. The leader checks the sender
 * of each request before it appends it, so the log has no command of a stranger for that session.
 */
package io.quorate.internal.sessions;
