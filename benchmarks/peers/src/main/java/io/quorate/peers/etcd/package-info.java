/**
 * etcd, as processes of the operating system.
 *
 * <p><b>Tuning.</b> Heartbeat and election timeout as given (at least 10 and 50 ms), pre-vote, a
 * quota of 8 GiB, and only fatal errors in the log. {@code --snapshot-count} keeps its default,
 * because etcd's maintenance guide warns that a higher one slows writes. {@code --unsafe-no-fsync}
 * is page-cache. The client is ours, over gRPC. A command puts one key; answers are put in order.
 */
package io.quorate.peers.etcd;
