package io.quorate.typed;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.Hashes;
import java.lang.reflect.Array;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sums up a reply by its value, whatever codec encodes it. A field that has its default does not
 * count, nor does the order in a set or a map, nor a type that {@link Codec#records} cannot store.
 */
final class ValueChecksum {
    private ValueChecksum() {
    }

    /** Returns the checksum, and never throws. */
    static long of(final Object value, final StoredType type) {
        try {
            return of(value, type, 0);
        } catch (final RuntimeException unreadable) {
            return 0;
        }
    }

    private static long of(final Object value, final StoredType type, final int depth) {
        if (value == null || depth > Cbor.DEPTH_MAX) {
            return 0;
        }
        return switch (type.kind()) {
            case INTEGER -> value instanceof Character letter ? letter
                    : ((Number) value).longValue();
            case FLOAT -> Double.doubleToLongBits(((Number) value).doubleValue());
            case BOOLEAN -> value.hashCode();
            case BYTES -> Crc32c.of(new UnsafeBuffer((byte[]) value), 0, ((byte[]) value).length);
            case TEXT -> ofText(value.toString());
            case ENUM -> ofText(StoredNames.of((Enum<?>) value));
            case RECORD -> ofFields(value, type, depth + 1);
            case SEALED -> Hashes.extend(ofText(StoredNames.of(StoredNames.classOf(value))),
                    of(value, StoredType.of(StoredNames.classOf(value)), depth + 1));
            case OPTIONAL -> ofElements(((Optional<?>) value).stream().toList(), type, depth + 1);
            case COLLECTION -> ofElements((Collection<?>) value, type, depth + 1);
            case ARRAY -> ofElements(IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> Array.get(value, i)).toList(), type, depth + 1);
            case MAP -> ofEntries((Map<?, ?>) value, type, depth + 1);
            case UNIT, UNSUPPORTED -> 0;
        };
    }

    private static long ofText(final String text) {
        long sum = 1;
        for (int i = 0; i < text.length(); i++) {
            sum = Hashes.extend(sum, text.charAt(i));
        }
        return sum;
    }

    private static long ofFields(final Object record, final StoredType type, final int depth) {
        long sum = 1;
        for (final RecordShape.Field field : RecordShape.of(type.raw()).fields()) {
            final Object value = field.of(record);
            if (value != null && field.type().kind() != StoredType.Kind.UNSUPPORTED
                    && !CborTreeBuilder.isDefault(value, field.type())) {
                sum += pair(field.name().hashCode(), of(value, field.type(), depth));
            }
        }
        return sum;
    }

    private static long ofElements(final Collection<?> elements, final StoredType type,
            final int depth) {
        long sum = 1;
        int position = 0;
        for (final Object element : elements) {
            sum += pair(elements instanceof Set ? 0 : ++position,
                    of(element, type.element(), depth));
        }
        return sum;
    }

    private static long ofEntries(final Map<?, ?> map, final StoredType type, final int depth) {
        long sum = 1;
        for (final Map.Entry<?, ?> entry : map.entrySet()) {
            sum += pair(of(entry.getKey(), type.element(), depth),
                    of(entry.getValue(), type.mapValue(), depth));
        }
        return sum;
    }

    private static long pair(final long key, final long value) {
        return Hashes.mix(Hashes.extend(Hashes.extend(0, key), value));
    }
}
