/**
 * Aeron Cluster.
 *
 * <p><b>Tuning.</b> The same links and datagram length as Quorate, on all UDP channels. Terms of 16
 * MiB (1 MiB with datagrams of 64 KiB), 2 MiB sockets and receiver window, no storage checks, no
 * recording events, 500 fragments in a cycle; followers' services sleep, all else yields. Except
 * in failovers, the pages of term files are allocated ahead, and deployed members and the client
 * map them ahead too. The members of one process share a media driver, so each has streams of its
 * own, and one that has missed a whole term cannot rejoin.
 *
 * <p><b>Syncs.</b> File sync level 1 is fsync. The archive's segments are sparse files, so a sync
 * also has to allocate blocks, whereas Quorate fills its files ahead. Aeron has no setting for
 * that.
 *
 * <p><b>Layouts.</b> Each is measured at each window. {@code one-thread}: one thread runs driver,
 * archives and consensus modules, services have their own, and the client runs a driver of its own;
 * a driver runs up to 64 times in a cycle while it moves full datagrams.
 * {@code one-thread-batches}: the same, but the driver runs again after any work, and the client
 * shares it or, deployed, has one on a thread. {@code threads}: a thread for each agent.
 * {@code threads-backoff}, only deployed: the same with Aeron's defaults, so agents back off
 * instead of yielding, and terms have 64 MiB.
 *
 * <p>Failovers run with {@code threads} in one process and {@code one-thread-batches} deployed.
 * {@link AeronSettings} derives the timeouts. The lowest are a heartbeat of 10 ms and a heartbeat
 * timeout of 200 ms; below that new terms don't hold, as it is the deadline of other steps too.
 */
package io.quorate.peers.aeron;
