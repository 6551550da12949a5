/**
 * Aeron Cluster.
 *
 * <p><b>Tuning.</b> MTU 64 KiB (as Quorate on one host), terms of 1 MiB, 2 MiB sockets and receiver
 * window, sparse term files, no storage checks, no recording events, 500 fragments in a cycle;
 * followers' services sleep, all else yields. File sync level 1 is fsync. The members of one
 * process share a media driver.
 *
 * <p><b>Layouts.</b> Each is measured at each window. {@code one-thread}: one thread runs driver,
 * archives and consensus modules, services have their own, and the client runs a driver of its own.
 * {@code one-thread-batches}: the same, but the driver runs up to 8 times in a cycle, and the
 * client shares it or, deployed, has one on a thread. {@code threads}: a thread for each agent.
 *
 * <p>Failovers run with {@code threads} in one process and {@code one-thread-batches} deployed. The
 * ballot's timeout is ten heartbeats. Lowest: heartbeat 10 ms, heartbeat timeout 200 ms; below that
 * new terms don't hold, as the heartbeat timeout is the deadline of other steps too.
 */
package io.quorate.peers.aeron;
