/**
 * The formats of messages and log entries, as flyweights over buffers. For those who write a
 * transport or a storage.
 *
 * <p>Each class reads and writes one layout. The drawing in its comment is the specification, and a
 * test compares it with recorded bytes. All integers are little-endian. A received frame must pass
 * {@link io.quorate.wire.Message#validate} before any of its fields is used.
 *
 * <p><b>An entry's index is part of its checksum.</b> An entry's head holds length, checksum, term
 * and type: 16 bytes. The reader always knows which index it expects, so the index is folded into
 * the checksum instead of being stored. A batch of 32-byte commands is a quarter smaller.
 *
 * <p><b>Commands that arrive together share a frame.</b> Commands that a leader takes in one cycle
 * are stored in one frame with one head and one checksum; each keeps its own index, answer and
 * place in its session. Frames end at 2,000 bytes; sixteen of them fill a datagram of 32 KiB. A log
 * is never cut inside a frame. Nothing waits for a frame to fill.
 */
package io.quorate.wire;
