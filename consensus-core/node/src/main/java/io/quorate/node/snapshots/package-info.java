/**
 * Internal: takes snapshots of sessions and state machine, restores them, and drops the entries of
 * the log that they replace.
 *
 * <p>A snapshot is a sequence of blocks with a checksum each, written to a temporary file, synced
 * and renamed. Chronicle storage uses the same file format, because a snapshot needs none of a
 * queue's features.
 *
 * <p>A state machine writes records and gets the same records back, so the node can spread writing
 * and restoring over many cycles. With a byte stream each state machine would need its own framing.
 *
 * <p>A transfer is identified by last index, length and digest. The receiver acknowledges what it
 * has written, and another leader with the same snapshot continues there. Entries behind a snapshot
 * that is being sent stay in the leader's log, for at most four newer snapshots.
 *
 * <p>A snapshot that finds no disk space, or that the state machine cannot give, is abandoned and
 * tried again later; the log is still complete.
 *
 * <p>A long record is stored in pieces and joined for the state machine, so no block and no duty
 * cycle grows with the state.
 *
 * <p>A member restores in slices of time and stores new entries in between, so no leader keeps its
 * log for it. Its acknowledgements say that it restores: it is then not made a voter, not chosen as
 * successor, and may be silent for longer.
 */
@Internal
package io.quorate.node.snapshots;

import io.quorate.Internal;
