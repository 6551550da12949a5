/**
 * Other systems beside Quorate, behind one small interface, and the verb that runs them.
 * The package of each system builds on {@code adapter} and uses nothing from here.
 *
 * <p>Three JMH benchmarks take the system as a parameter. A fork is one JVM with one peer and 3 GiB
 * of heap, the parallel collector and Agrona's bounds checks off.
 */
package io.quorate.peers;
