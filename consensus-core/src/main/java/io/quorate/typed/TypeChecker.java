package io.quorate.typed;

import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;

/** Finds what {@link Codec#records} cannot store in a declared type, or in any type within it. */
final class TypeChecker {
    private final Set<Class<?>> visited = new HashSet<>();
    private final String prefix;

    private TypeChecker(final String prefix) {
        this.prefix = prefix;
    }

    /** Logs a warning for each mistake. Nothing is known of the types of other codecs. */
    static void warn(final Codec codec, final Type type, final String prefix) {
        if (codec instanceof RecordCodec) {
            new TypeChecker(prefix).check(StoredType.of(type), "");
        }
    }

    private void check(final StoredType type, final String place) {
        try {
            switch (type.kind()) {
                case RECORD -> checkFields(type.raw());
                case ENUM, SEALED -> checkAlternatives(type.raw(), place);
                case UNSUPPORTED -> {
                    if (type.raw() != Void.class) {
                        throw type.unsupported();
                    }
                }
                default -> checkElements(type, place);
            }
        } catch (final CodecException e) {
            Warnings.once(prefix + place + e.getMessage());
        }
    }

    private void checkFields(final Class<?> record) {
        if (visited.add(record)) {
            RecordShape.of(record).fields().forEach(field -> check(field.type(), field + ": "));
        }
    }

    private void checkAlternatives(final Class<?> type, final String place) {
        final Alternatives alternatives = Alternatives.of(type);
        for (final Object each : alternatives.all()) {
            if (each instanceof Class<?> variant) {
                check(StoredType.of(variant), place);
            }
        }
        alternatives.all().forEach(alternatives::nameOf);
    }

    private void checkElements(final StoredType type, final String place) {
        type.arguments().forEach(argument -> check(argument, place));
        if (type.isSorted() && !Comparable.class.isAssignableFrom(type.element().raw())) {
            throw new CodecException("a comparator cannot be stored; make " + type.element()
                    + " implement Comparable");
        }
    }
}
