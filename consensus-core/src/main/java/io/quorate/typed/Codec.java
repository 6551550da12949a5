package io.quorate.typed;

import java.lang.reflect.Type;

/**
 * Turns commands, queries, replies and snapshots into bytes and back. It must be safe for several
 * threads, decode the same bytes alike on every member, and decode for ever what it once encoded.
 * Any serializer fits; with Jackson:
 * <pre>
 *   new Codec() {
 *       public byte[] encode(Object value, Type type) throws IOException {
 *           return json.writeValueAsBytes(value);
 *       }
 *       public Object decode(byte[] bytes, Type type) throws IOException {
 *           return json.readValue(bytes, json.constructType(type));
 *       }
 *   }
 * </pre>
 *
 * <p>Give all members and clients the same codec. You cannot switch to another one later, because
 * members must still decode the commands that are in the log.
 */
public interface Codec {
    /**
     * The codec for records, which writes CBOR (RFC 8949). A value or field is null or one of:
     * <ul>
     * <li>a record without type parameters, an enum, or a sealed interface of these;
     * <li>a primitive or its wrapper, a {@code String}, {@code UUID}, {@code BigInteger},
     * {@code BigDecimal}, or Kotlin's {@code Unit};
     * <li>an {@code Instant}, {@code Duration}, {@code Period}, {@code LocalDate},
     * {@code LocalTime}, {@code LocalDateTime}, {@code OffsetTime} or {@code OffsetDateTime};
     * <li>an array, {@code Optional}, {@code List}, {@code Set} or {@code Map} of these, which may
     * also be declared as an {@code ArrayList}, or as a hashed, linked or sorted set or map.
     * </ul>
     * Fields are stored by name, so they may be added and reordered. One that an older entry lacks
     * is 0, false, empty or null. A field or constant must not be removed, and is renamed by
     * {@link StoredAs}. Decoded collections can be changed, and keep the order in which they were
     * encoded. docs/embed/typed-commands.md lists the changes that are safe.
     *
     * <p>If you call {@link #encode} yourself, it writes the bytes that older builds wrote. It
     * leaves out fields that have their default, and a null collection or {@code Optional} becomes
     * an empty one, with a warning. See {@link #exactRecords}.
     *
     * <p>Values may be nested 64 levels deep. A string with half of a surrogate pair is refused,
     * because it is not valid Unicode.
     */
    static Codec records() {
        return RecordCodec.INSTANCE;
    }

    /**
     * Returns {@link #records} for values that you encode yourself, such as the rows of a database.
     * It keeps each value exactly. Both codecs decode its bytes, but older builds do not.
     */
    static Codec exactRecords() {
        return RecordCodec.EXACT;
    }

    /**
     * Encodes a value.
     *
     * @param value null for a reply that is null
     * @param type  its declared type, such as {@code List<Job>}
     */
    byte[] encode(Object value, Type type) throws Exception;

    /**
     * Decodes a value of the given type. It should throw on an unknown field, as a member that
     * ignored the field would diverge from the others.
     */
    Object decode(byte[] bytes, Type type) throws Exception;

    /** Decodes a reply. An older client may ignore the fields that it does not know. */
    default Object decodeReply(final byte[] bytes, final Type type) throws Exception {
        return decode(bytes, type);
    }
}
