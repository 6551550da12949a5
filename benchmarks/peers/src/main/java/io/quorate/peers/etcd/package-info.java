/**
 * etcd, as processes of the operating system.
 *
 * <p><b>Tuning.</b> Heartbeat and election timeout as given, lowest 10 and 50 ms, no snapshot in a
 * run, quota 8 GiB, log level fatal. {@code --unsafe-no-fsync} is page-cache. A command puts one
 * key; answers are put in order.
 */
package io.quorate.peers.etcd;
