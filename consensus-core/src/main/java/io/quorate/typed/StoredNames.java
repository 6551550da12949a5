package io.quorate.typed;

import java.lang.reflect.AnnotatedElement;

/** The names under which classes, fields and constants are stored. */
final class StoredNames {
    private static final ClassValue<String> OF_CLASSES = new ClassValue<>() {
        @Override
        protected String computeValue(final Class<?> type) {
            return of(type, type.getSimpleName());
        }
    };

    private StoredNames() {
    }

    static String of(final Class<?> type) {
        return OF_CLASSES.get(type);
    }

    static String of(final Enum<?> constant) {
        try {
            return of(constant.getDeclaringClass().getField(constant.name()), constant.name());
        } catch (final NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    static String of(final AnnotatedElement element, final String nameInCode) {
        final StoredAs stored = element.getAnnotation(StoredAs.class);
        return stored == null ? nameInCode : stored.value();
    }

    /** Returns the class of a value; for an enum constant with a body, the class of its enum. */
    static Class<?> classOf(final Object value) {
        return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    }
}
