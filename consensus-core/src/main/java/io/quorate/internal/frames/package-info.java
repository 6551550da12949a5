/** The checksum, the type codes, and the payloads of log entries. */
package io.quorate.internal.frames;
