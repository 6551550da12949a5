/** Benchmarks of package-private types. */
package io.quorate.internal.raft;
