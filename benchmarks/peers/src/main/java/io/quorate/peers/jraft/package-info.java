/**
 * SOFAJRaft.
 *
 * <p><b>Tuning.</b> {@code sync} and {@code syncMeta} are off for page-cache, and on for fsync,
 * although {@code syncMeta} is off by default. RocksDB's statistics are off, because they cost
 * time. We let the nodes of a JVM share their timers. Pipelining, batch sizes and buffers have
 * their defaults, which its own benchmark keeps too. A node in this JVM has its replicators stopped
 * before it is killed, as it would transfer leadership otherwise.
 *
 * <p><b>Client.</b> SOFAJRaft has no client for commands, so ours follows its counter example: a
 * request processor on the member's RPC server, and {@code RouteTable} to find the leader. Like
 * the client of its own store, RheaKV, it puts up to 100 waiting commands or 32 KiB into one
 * request, and never waits for more. RheaKV makes such a batch one entry of the log. Here each
 * command is an entry, as in all other systems.
 *
 * <p><b>Timeouts.</b> {@code electionTimeoutMs} is the common timeout, and
 * {@code electionHeartbeatFactor} gives the common heartbeat; ten is its default. The random delay
 * is at most one more timeout, as by default. A follower checks for silence only when its timer
 * fires, so it may notice up to two timeouts late. {@code rpcConnectTimeoutMs} is a fifth of the
 * timeout instead of a whole one, because a candidate waits that long for the silent leader before
 * it counts votes, up to three times in an election. The client gives up a request after one
 * timeout, instead of RheaKV's 5 s. It then asks for the leader every 10 ms, and waits a fifth of
 * the timeout for each member. The lowest heartbeat is 10 ms, which is SOFAJRaft's floor, with a
 * timeout of 100 ms.
 *
 * <p><b>Groups.</b> SOFAJRaft's groups run as in RheaKV: those of a node share its RPC server and
 * connections, and each has a log of its own in RocksDB. The pool of callbacks, which
 * all three nodes share here, may grow to 2,000 threads.
 */
package io.quorate.peers.jraft;
