/**
 * The addresses of the members.
 *
 * <p><b>A member that is leaving may still be elected.</b> It starts elections until it knows that
 * the configuration without it is committed, because it may be the only one that has that entry
 * (thesis, section 4.2.2; simulator: churn, seed 82).
 *
 * <p><b>An address is right if the member answers there.</b> Neither source of addresses is always
 * right: a log that is being replayed has those of long ago, and files are edited late. So
 * {@code PeerAddressChooser} tries the file's address, then the log's, and keeps the one where a
 * probe is answered with the member's storage. Each process is probed once; more only where file
 * and log differ, or a second process is heard. A member from which nothing arrives is told the
 * sender's address, and tries it only if the sender's log is newer and records it. A process's own
 * word is not enough, because a clone says the same.
 *
 * <p>Of two processes with one identity, the one that answers probes is the member, and the other's
 * messages are dropped. The newer one would be the wrong choice: nobody sends to a clone. With
 * shards the first group chooses the addresses of the shared transport.
 */
package io.quorate.internal.node.addresses;
