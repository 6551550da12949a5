package io.quorate.typed;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The fields and the constructor of a record class, looked up once. */
final class RecordShape {
    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(final Class<?> type) {
            return new RecordShape(type);
        }
    };

    /**
     * A field under its name in the log.
     *
     * @param oldName its name in format 1. Kotlin puts {@link StoredAs} on the private field alone,
     *                where older builds do not look
     */
    record Field(String name, String oldName, StoredType type, Method accessor) {
        Object of(final Object record) {
            try {
                return accessor.invoke(record);
            } catch (final ReflectiveOperationException e) {
                throw new CodecException(this + " cannot be read", causeOf(e));
            }
        }

        @Override
        public String toString() {
            return accessor.getDeclaringClass().getSimpleName() + "." + accessor.getName();
        }
    }

    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Set<String> oldNames = new HashSet<>();
    private final Constructor<?> constructor;

    private RecordShape(final Class<?> type) {
        final RecordComponent[] components = type.getRecordComponents();
        try {
            constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
        if (!constructor.trySetAccessible()) {
            throw new CodecException(type.getName() + " cannot be reached; add \"opens "
                    + type.getPackageName() + ";\" to its module-info.java");
        }
        for (final RecordComponent component : components) {
            final String oldName = StoredNames.of(component, component.getName());
            oldNames.add(oldName);
            final Field field = new Field(StoredNames.of(fieldOf(component), oldName), oldName,
                    StoredType.of(component.getGenericType()), component.getAccessor());
            field.accessor.setAccessible(true);
            if (fields.put(field.name, field) != null) {
                throw new CodecException(type.getName() + " stores two fields as " + field.name
                        + "; change a @StoredAs");
            }
        }
    }

    private static AnnotatedElement fieldOf(final RecordComponent component) {
        try {
            return component.getDeclaringRecord().getDeclaredField(component.getName());
        } catch (final NoSuchFieldException e) {
            return component;
        }
    }

    static RecordShape of(final Class<?> type) {
        return SHAPES.get(type);
    }

    /** The fields, in the order of the constructor's parameters. */
    Collection<Field> fields() {
        return fields.values();
    }

    boolean has(final Object name, final boolean isComplete) {
        return fields.containsKey(name) || !isComplete && oldNames.contains(name);
    }

    /** Returns the name of a field in a record that was stored before or after it was renamed. */
    String nameInFormat1(final Field field, final Map<?, ?> stored) {
        return oldNames.contains(field.name) || stored.containsKey(field.oldName) ? field.oldName
                : field.name;
    }

    Object create(final Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (final ReflectiveOperationException e) {
            throw new CodecException("the constructor of " + constructor.getName()
                    + " rejected the stored values; it must accept every value that was ever sent",
                    causeOf(e));
        }
    }

    private static Throwable causeOf(final ReflectiveOperationException e) {
        return e instanceof InvocationTargetException ? e.getCause() : e;
    }
}
