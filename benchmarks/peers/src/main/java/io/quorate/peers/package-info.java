/**
 * Other systems beside Quorate, behind one small interface, and the verb that runs them.
 *
 * <p>A fork is one JVM with one peer and 3 GiB of heap, the parallel collector and Agrona's bounds
 * checks off. For failovers the next leader is killed once the last one has caught up and, if it is
 * a process, has run for 4 s more: a JVM that has just joined still loads and compiles code.
 */
package io.quorate.peers;
