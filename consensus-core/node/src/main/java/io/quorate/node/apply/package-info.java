/**
 * Internal: committed entries on their way to the state machine, each command of a session once.
 *
 * <p><b>The date is an offset to the log's time stamps.</b> Stamps measure durations. The date is a
 * stamp plus an offset, which a leader changes by an entry, and only if the state machine needs the
 * date ({@code ReplicatedClockCorrector}, {@code ReplicatedWallClock}). Followers add their wall
 * clock to one acknowledgement of each heartbeat round, so a new leader knows the clocks when its
 * first entry commits. A jump can never be taken back, so it needs a majority within one second
 * ({@code VoterWallClocks}). A drift needs one entry, as members compute it from the stamps. A new
 * leader stamps nothing before it has applied its predecessors' entries: one of them may relate the
 * date to stamps that are hours behind its own.
 *
 * <p><b>No request stops a member.</b> A query that throws, or whose answer is too long, fails for
 * its caller only. A command whose answer is too long is executed and answered with
 * {@code ANSWER_TOO_LONG}. The reply buffer grows during the call, because members with different
 * {@code max-reply} would otherwise execute different parts of a command. Only a state machine that
 * throws from {@code apply} stops its member. The cluster can then skip that entry: operators hold
 * it on each member ({@code hold-entries}), and commit a decision to skip it. An offline tool could
 * write a decision that a running leader contradicts.
 */
@Internal
package io.quorate.node.apply;

import io.quorate.Internal;
