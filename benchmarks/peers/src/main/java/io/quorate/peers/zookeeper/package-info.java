/**
 * Apache ZooKeeper.
 *
 * <p><b>Tuning.</b> Digest off, {@code skipACL}, no metrics, no snapshot in a run,
 * {@code globalOutstandingLimit} 100,000. Commits go in batches of up to 1,000, without worker
 * threads. If clients read too, a batch has up to three commits, and the worker threads remain.
 * {@code forceSync=no} is page-cache, but a server still syncs its epochs in an election.
 *
 * <p><b>Failover.</b> {@link ZooKeeperSettings} derives the timeouts; the shortest tick is
 * 40 ms. ZooKeeper waits 200 ms in an election whatever is set, and its client sleeps up to a
 * second, at random, before it reconnects. It sleeps a further second each time that it has tried
 * all servers. We keep a session until it expires, as an application would, although a new one
 * would connect sooner. A command sets the data of one node.
 */
package io.quorate.peers.zookeeper;
