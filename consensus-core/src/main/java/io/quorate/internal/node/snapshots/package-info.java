/** Takes and restores snapshots and a database's checkpoints, in turns with applying entries. */
package io.quorate.internal.node.snapshots;
