/**
 * Keeps the node's tables as keyed records in the store of an
 * {@link io.quorate.port.IncrementalStateMachine}, and knows which of them have changed.
 *
 * <p>A key is the kind of a record and a serial number, not the item's own id. So each key fits a
 * {@code long}, and the keys preserve the order in which items were added, on which the replicated
 * state depends. Each member draws its own numbers: records never leave its store, and snapshots do
 * not contain them.
 */
package io.quorate.internal.checkpoint;
