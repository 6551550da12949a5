package io.quorate.typed;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A digest of the stored names and types within a class. Programs with the same one read alike. */
final class TypeDigest {
    private static final ClassValue<String> OF_CLASSES = new ClassValue<>() {
        @Override
        protected String computeValue(final Class<?> type) {
            try {
                final TypeDigest digest = new TypeDigest();
                final String text = digest.describe(StoredType.of(type));
                return !digest.isWhole ? ""
                        : UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
            } catch (final CodecException e) {
                return "";
            }
        }
    };

    private final List<Class<?>> records = new ArrayList<>();
    private boolean isWhole = true;                      // no type within it is unsupported

    private TypeDigest() {
    }

    /** Returns the digest of a class; empty if the fields of a type within it are unknown. */
    static String of(final Class<?> type) {
        return OF_CLASSES.get(type);
    }

    /** Returns a digest of the parts of a type that {@link ValueChecksum} sees. */
    static long shapeOf(final StoredType type) {
        try {
            return new TypeDigest().describe(type).hashCode();
        } catch (final CodecException unreadable) {
            return 0;
        }
    }

    private String describe(final StoredType type) {
        return switch (type.kind()) {
            case RECORD -> fields(type.raw());
            case ENUM, SEALED -> "one of " + Alternatives.of(type.raw()).all().stream()
                    .map(each -> each instanceof Class<?> variant
                            ? StoredNames.of(variant) + " " + describe(StoredType.of(variant))
                            : StoredNames.of((Enum<?>) each))
                    .toList();
            case UNSUPPORTED -> {
                isWhole = false;
                yield "";
            }
            default -> (type.isPrimitive() ? type.toString() : type.raw().getName())
                    + type.arguments().stream().map(this::describe).toList();
        };
    }

    private String fields(final Class<?> record) {
        if (records.contains(record)) {
            return "record " + records.indexOf(record);
        }
        records.add(record);
        return RecordShape.of(record).fields().stream()
                .map(field -> field.name() + " " + field.oldName() + " " + describe(field.type()))
                .toList().toString();
    }
}
