/**
 * SOFAJRaft.
 *
 * <p><b>Tuning.</b> {@code sync} and {@code syncMeta} off is page-cache; statistics off, shared
 * timers, non-blocking apply, pipelining. Lowest heartbeat 10 ms, which is its floor, and timeout
 * 100 + 100 ms. A node that is killed has its replicators stopped first, as it would transfer
 * leadership otherwise.
 *
 * <p><b>Groups.</b> SOFAJRaft's groups run as in its own store, RheaKV: those of a node share its
 * RPC server, connections and timers, and each has a log of its own in RocksDB. The pool of
 * callbacks, which all three nodes share here, may grow to 2,000 threads.
 */
package io.quorate.peers.jraft;
