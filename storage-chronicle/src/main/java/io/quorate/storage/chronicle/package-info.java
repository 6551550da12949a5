/**
 * Storage in Chronicle queues, {@code storage = chronicle}. Internal, but for {@link
 * io.quorate.storage.chronicle.ChronicleStorageFactory}.
 *
 * <p>The log is the core's segmented log; this package only provides its segments. {@link
 * io.quorate.storage.chronicle.ChronicleSegments} creates a {@link
 * io.quorate.storage.chronicle.QueueSegment} ahead of use, and opens a {@link
 * io.quorate.storage.chronicle.RecoveredQueue} for each segment of an earlier run. {@link
 * io.quorate.storage.chronicle.QueueDirectory} knows the files of both. Only {@code QueueSegment}
 * and its configuration use Chronicle's classes.
 *
 * <p>Each segment is a queue of one file, opened by Chronicle only once: Chronicle locks by a
 * process id, which the next process may reuse, and reads a lost page as an entry. Later processes
 * map the file and check each entry's checksum.
 *
 * <p>Chronicle rolls within an append, for 1 to 7 ms, so the next queue is made ahead. Its
 * {@code sync()} forces only the current chunk, so the file's channel is forced. Its files are
 * sparse, so they are filled first. A document costs 100 to 150 ns, so a whole batch is one.
 * Telemetry, JNR, JNA and ASM are excluded, and the build rejects them.
 */
package io.quorate.storage.chronicle;
