package io.quorate.typed;

import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;

/** Finds what {@link Codec#records} cannot store in a declared type, or in any type within it. */
final class TypeChecker {
    private final Set<Class<?>> visited = new HashSet<>();

    private TypeChecker() {
    }

    /** Throws a {@link CodecException} at the first mistake. Other codecs may store any type. */
    static void require(final Codec codec, final Type type, final String prefix) {
        if (codec instanceof RecordCodec) {
            try {
                new TypeChecker().check(StoredType.of(type));
            } catch (final CodecException e) {
                throw new CodecException(prefix + e.getMessage());
            }
        }
    }

    private void check(final StoredType type) {
        switch (type.kind()) {
            case RECORD -> checkFields(type.raw());
            case ENUM, SEALED -> checkAlternatives(type.raw());
            case UNSUPPORTED -> {
                if (type.raw() != Void.class) {
                    throw type.unsupported();
                }
            }
            default -> checkElements(type);
        }
    }

    private void checkFields(final Class<?> record) {
        if (visited.add(record)) {
            for (final RecordShape.Field field : RecordShape.of(record).fields()) {
                try {
                    check(field.type());
                } catch (final CodecException e) {
                    throw new CodecException(field + ": " + e.getMessage());
                }
            }
        }
    }

    private void checkAlternatives(final Class<?> type) {
        final Alternatives alternatives = Alternatives.of(type);
        for (final Object each : alternatives.all()) {
            if (each instanceof Class<?> variant) {
                check(StoredType.of(variant));
            }
        }
        alternatives.all().forEach(alternatives::nameOf);
    }

    private void checkElements(final StoredType type) {
        type.arguments().forEach(argument -> check(argument));
        if (type.isSorted() && !Comparable.class.isAssignableFrom(type.element().raw())) {
            throw new CodecException("a comparator cannot be stored; make " + type.element()
                    + " implement Comparable");
        }
    }
}
