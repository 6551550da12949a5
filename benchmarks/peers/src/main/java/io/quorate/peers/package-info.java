/**
 * Other systems beside Quorate, behind one small interface, and the verb that runs them.
 *
 * <p>Three JMH benchmarks take the system as a parameter. A fork is one JVM with one peer and 3 GiB
 * of heap, the parallel collector and Agrona's bounds checks off.
 */
package io.quorate.peers;
