package io.quorate.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns a tree of {@link CborTreeBuilder} into a value again. Only the declared type decides which
 * classes are created. Sets and maps keep their stored order, which is the same on all members.
 */
enum CborTreeReader {
    /** Refuses fields that the record lacks. */
    STRICT,
    /** Ignores them. */
    LENIENT;

    Object value(final Object tree, final Type type) {
        if (tree == null && !(type instanceof Class<?> plain && plain.isPrimitive())) {
            return type instanceof Class || JavaTypes.classOf(type) != Optional.class ? null
                    : Optional.empty();
        }
        final Class<?> declared = JavaTypes.classOf(type);
        if (declared == Optional.class) {
            return Optional.of(value(tree, JavaTypes.argument(type, 0)));
        } else if (declared == List.class || declared == Set.class) {
            final Collection<Object> elements =
                    declared == List.class ? new ArrayList<>() : new LinkedHashSet<>();
            final List<?> stored = as(List.class, tree, type);
            stored.forEach(element -> elements.add(value(element, JavaTypes.argument(type, 0))));
            return elements;
        } else if (declared == Map.class) {
            final Map<Object, Object> entries = new LinkedHashMap<>();
            final Map<?, ?> stored = as(Map.class, tree, type);
            stored.forEach((key, value) -> entries.put(value(key, JavaTypes.argument(type, 0)),
                    value(value, JavaTypes.argument(type, 1))));
            return entries;
        } else if (declared.isRecord()) {
            return record(as(Map.class, tree, type), declared);
        } else if (declared.isEnum()) {
            return constant(as(String.class, tree, type), declared);
        } else if (declared.isInterface() && declared.isSealed()) {
            return variant(as(Map.class, tree, type), declared);
        }
        return plain(tree, declared);
    }

    private static Object plain(final Object tree, final Class<?> type) {
        if (JavaTypes.AS_TEXT.containsKey(type)) {
            return JavaTypes.AS_TEXT.get(type).apply(as(String.class, tree, type));
        } else if (type == Boolean.class || type == byte[].class || type == Double.class
                || type == Long.class) {
            return as(type, tree, type);
        } else if (type == Float.class) {
            return as(Double.class, tree, type).floatValue();
        } else if (type == Integer.class) {
            return (int) within(Integer.MIN_VALUE, Integer.MAX_VALUE, tree, type);
        } else if (type == Short.class) {
            return (short) within(Short.MIN_VALUE, Short.MAX_VALUE, tree, type);
        } else if (type == Byte.class) {
            return (byte) within(Byte.MIN_VALUE, Byte.MAX_VALUE, tree, type);
        } else if (type == Character.class) {
            return (char) within(Character.MIN_VALUE, Character.MAX_VALUE, tree, type);
        }
        throw JavaTypes.unsupported(type);
    }

    private static long within(final long min, final long max, final Object tree, final Type type) {
        final long number = as(Long.class, tree, type);
        if (number < min || number > max) {
            throw new CodecException(number + " does not fit a " + type.getTypeName());
        }
        return number;
    }

    private static <T> T as(final Class<T> stored, final Object tree, final Type type) {
        if (!stored.isInstance(tree)) {
            throw new CodecException("what is stored is no " + type.getTypeName()
                    + "; keep the type of a field, and add a new field instead");
        }
        return stored.cast(tree);
    }

    private Object record(final Map<?, ?> stored, final Class<?> type) {
        final RecordShape shape = RecordShape.of(type);
        for (final Object name : stored.keySet()) {
            if (this == STRICT && !shape.has(name)) {
                throw new CodecException(type.getName() + " has no field " + name + "; update this"
                        + " member, or, if the field was renamed, give it @StoredAs");
            }
        }
        final List<Object> values = new ArrayList<>();
        for (final RecordShape.Field field : shape.fields()) {
            try {
                final Object tree = stored.get(field.name());
                values.add(tree == null ? missing(field.type()) : value(tree, field.type()));
            } catch (final CodecException e) {
                throw new CodecException(field.toString(), e);
            }
        }
        return shape.create(values.toArray());
    }

    private Object missing(final Type type) {
        if (type instanceof Class<?> plain) {
            return plain.isPrimitive() ? Array.get(Array.newInstance(plain, 1), 0) : null;
        }
        final Class<?> container = JavaTypes.classOf(type);
        return container == Optional.class ? Optional.empty()
                : value(container == Map.class ? Map.of() : List.of(), type);
    }

    private static Object constant(final String name, final Class<?> type) {
        for (final Object constant : type.getEnumConstants()) {
            if (StoredNames.of((Enum<?>) constant).equals(name)) {
                return constant;
            }
        }
        throw new CodecException(type.getName() + " has no constant " + name + "; update this"
                + " program, or, if the constant was renamed, give it @StoredAs");
    }

    private Object variant(final Map<?, ?> stored, final Class<?> sealed) {
        if (stored.size() != 1) {
            throw new CodecException("what is stored names no class of " + sealed.getName()
                    + "; keep the type of a field, and add a new field instead");
        }
        final Map.Entry<?, ?> only = stored.entrySet().iterator().next();
        return value(only.getValue(), JavaTypes.variant(sealed, only.getKey()));
    }
}
