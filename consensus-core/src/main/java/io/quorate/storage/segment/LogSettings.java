package io.quorate.storage.segment;

import io.quorate.port.Durability;

/**
 * Settings of one log.
 *
 * @param identity identity of the storage that the log belongs to
 * @param durability what a durable entry survives
 * @param maxPayloadLength the longest payload of an entry, in bytes
 * @param name name of the log in messages and thread names
 */
record LogSettings(long identity, Durability durability, int maxPayloadLength, String name) {
}
