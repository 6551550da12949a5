/**
 * A durable log in segments, whatever the segments are made of.
 *
 * <p>The log writes entries straight into the memory of the newest segment, in {@linkplain
 * io.quorate.storage.segment.Batch batches}. Background threads create segments ahead of use, sync
 * them and delete them.
 *
 * <p>For authors of a storage: implement {@link io.quorate.storage.segment.Segments}. Index,
 * durable position, truncation, purging, recovery, hard state and the rules of the directory come
 * from here. Everything else in this package is internal.
 *
 * <p><b>Segments are made ahead.</b> A helper thread writes every block of the next segment before
 * the log needs it: a store to a block that the file system has not allocated would fail too late
 * to be refused. With {@code fsync} it writes a page and forces a MiB at a time, so batches do not
 * wait behind a large sync. With {@code page-cache} it writes 2 MiB at a time, which the kernel
 * maps as one huge page (ext4 since Linux 6.16). It also touches the new mapping's pages
 * ({@code PagePrefault}).
 *
 * <p><b>Used files are taken as they are.</b> Filling them with zeros would write each byte of the
 * log twice. So from the cluster's upgrade on, a mapped log keeps old bytes apart by these rules:
 * <ul>
 * <li>A batch's header names its segment, and covers its length and its frames ({@code Batch}).
 * <li>No segment's number is used twice; the hard state keeps the highest. A file is used again
 * only within the run that made it.
 * <li>The length of the next batch is 0 before the batch in front of it counts, and in a used file
 * before it gets its name.
 * <li>A bad batch is a torn tail only if the page cache may be gone ({@code PageCacheId}), and
 * neither a later header nor the hard state calls it durable ({@code LogDamageClassifier}). Old
 * bytes are not set aside.
 * </ul>
 * Whatever is dropped, a warning names the file and the entries.
 *
 * <p><b>Nothing durable is deleted before its replacement is durable.</b> A snapshot and its name
 * are synced with every durability, before older snapshots and segments go. For the same reason
 * damage in entries that the snapshot covers costs nothing ({@code LogResumption}).
 *
 * <p><b>Synced batches are written, others are stored through the mapping.</b> A sync revokes the
 * write permission of each page that was stored to through a mapping, which interrupts every core
 * of the process. So with {@code fsync} batches are collected in memory and written to the file
 * ({@code ChannelWriteSegment}); with {@code page-cache} they are stored through the mapping
 * ({@code MappingWriteSegment}). An interrupt that closes the channel stops no write: it is opened
 * again ({@code UninterruptibleFile}). A write that enters a new page fills the rest of it with
 * zeros, so the kernel never reads a page that has left its cache only to have it overwritten.
 *
 * <p>On file systems that may copy on write, XFS among them, batches and counters are always
 * written: a store that finds no block raises a signal, possibly after the batch was acknowledged.
 * {@code DiskReserve} holds room there, as filled segments do elsewhere.
 *
 * <p><b>The log's end is recorded outside the log.</b> {@code LogEndFile} names the last entry that
 * may have been acknowledged. A start requires that entry, by index and term. Each batch names the
 * term before it, so that one check proves all earlier entries, whatever has happened to the files.
 *
 * <p>A power failure may take that record back. The log must then reach the last committed entry of
 * which the disk knows: from that file, or from the hard state, which is synced once for each
 * segment ({@code LogEndRecorder}). Later batches may have been acknowledged and then damaged, or
 * never finished, and one disk cannot tell which. So the member starts, but {@linkplain
 * io.quorate.port.VoteStore#isEndInDoubt doubts its end} until it has caught up with a leader.
 *
 * <p>A closed log is synced whatever the durability, and marked as cleanly stopped. Such a
 * directory survives a restart of its host, also with {@code page-cache}.
 *
 * <p>After a stop without the mark, everything behind the last batch that is known to be durable is
 * written again and synced. The kernel reports a failed write only once and considers the pages
 * clean afterwards.
 *
 * <p>When a snapshot replaces the log, the first batch of the next segment is marked: it voids
 * everything before it. A crash in between leaves a state that recovery handles in one way.
 */
package io.quorate.storage.segment;
