/**
 * Saves the state of a running cluster to a file, and makes a new cluster from such a file. Begin
 * with {@link io.quorate.backup.Backup}.
 *
 * <p>A back-up is a snapshot of each shard, fetched over a client's connection. So it works for
 * every state machine that takes snapshots, and from any host.
 */
package io.quorate.backup;
