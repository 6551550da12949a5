/**
 * Quorate itself, as one of the systems that are compared.
 *
 * <p><b>In one process.</b> mapped log. Under load members and client share one thread, and their
 * media driver has another, but for {@code fsync}, where syncs need the core. For failovers each
 * member has a thread, and {@code detector.link = tcp}: the kernel of a dead process ends its
 * links. In failovers the client has the default settings. Lowest: heartbeat 10 ms, timeout 50 to
 * 100 ms.
 *
 * <p><b>Deployed.</b> {@code quorate node} with the settings of
 * {@code examples/cluster-N.properties}, of which only addresses, directories, durability and
 * timing differ, and the JVM flags of {@code ./quorate node}. The client has the defaults, but a
 * response timeout of 5 s under load. A command puts its bytes for one key. {@link QuorateVariant}
 * lists the variants.
 */
package io.quorate.peers.quorate;
