/**
 * Apache Ratis.
 *
 * <p><b>Tuning.</b> {@code appender.wait-time.min} 0, no metadata entries, 64 MiB segments, queues
 * of 40,960, gRPC window 16 MiB, {@code force.sync.num} 4,096. {@code unsafe-flush} is page-cache.
 * Its heartbeat is half its shortest timeout: 100 to 500 ms for failovers, lowest 50 to 100 ms.
 */
package io.quorate.peers.ratis;
