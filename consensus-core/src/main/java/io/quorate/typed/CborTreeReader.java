package io.quorate.typed;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns a tree of {@link CborTreeBuilder} into a value again. Only the declared type decides which
 * classes are created. Sets and maps keep their stored order, which is the same on all members.
 *
 * @param refusesUnknownFields false for a reply, of which an older client may ignore a part
 * @param isComplete           whether the tree has format 2
 * @param isNew                false if it may have been stored
 */
record CborTreeReader(boolean refusesUnknownFields, boolean isComplete, boolean isNew) {
    private static final String KEEP_TYPE =
            "; do not change the type of a field, but add a new field instead";

    Object value(final Object tree, final StoredType type) {
        if (tree == null && !type.isPrimitive()) {
            return type.kind() == StoredType.Kind.OPTIONAL ? Optional.empty() : null;
        }
        return switch (type.kind()) {
            case BOOLEAN, BYTES -> as(type.raw(), tree, type);
            case INTEGER -> integer(as(Long.class, tree, type), type);
            case FLOAT -> real(as(Double.class, tree, type), type);
            case TEXT -> parse(as(String.class, tree, type), type);
            case ENUM -> Alternatives.of(type.raw()).named(as(String.class, tree, type));
            case RECORD -> record(as(Map.class, tree, type), type);
            case SEALED -> variant(as(Map.class, tree, type), type);
            case OPTIONAL -> Cbor.Simple.UNDEFINED.equals(tree) ? null
                    : Optional.of(content(tree, type.element()));
            case COLLECTION -> collection(as(List.class, tree, type), type);
            case ARRAY -> array(as(List.class, tree, type), type);
            case MAP -> map(as(Map.class, tree, type), type);
            case UNIT -> unit(tree, type);
            case UNSUPPORTED -> throw type.unsupported();
        };
    }

    /** Whether to refuse a value that this type would change. Stored format 1 replays as it did. */
    private boolean refusesLoss() {
        return isComplete || isNew;
    }

    private static <T> T as(final Class<T> stored, final Object tree, final StoredType type) {
        if (!stored.isInstance(tree)) {
            throw new CodecException((tree == null ? "null" : "the stored value") + " is not a"
                    + " valid " + type + KEEP_TYPE);
        }
        return stored.cast(tree);
    }

    private static Object integer(final long number, final StoredType type) {
        final Class<?> raw = type.raw();
        if (raw == Long.class) {
            return number;
        } else if (raw == Integer.class && number == (int) number) {
            return (int) number;
        } else if (raw == Short.class && number == (short) number) {
            return (short) number;
        } else if (raw == Byte.class && number == (byte) number) {
            return (byte) number;
        } else if (raw == Character.class && number == (char) number) {
            return (char) number;
        }
        throw tooWide(number, type);
    }

    private Object real(final double number, final StoredType type) {
        if (type.raw() == Double.class) {
            return number;
        } else if (refusesLoss() && Double.compare((float) number, number) != 0) {
            throw tooWide(number, type);
        }
        return (float) number;
    }

    private static CodecException tooWide(final Number number, final StoredType type) {
        return new CodecException(number + " does not fit the type " + type
                + "; widen the field in this program too");
    }

    private static Object parse(final String text, final StoredType type) {
        try {
            return type.parse(text);
        } catch (final RuntimeException e) {
            throw new CodecException("the stored text is not a valid " + type + KEEP_TYPE, e);
        }
    }

    private Object content(final Object tree, final StoredType type) {
        if (tree instanceof Cbor.Simple empty && type.kind() == StoredType.Kind.OPTIONAL) {
            return value(empty.value() == 1 ? null : new Cbor.Simple(empty.value() - 1), type);
        }
        return value(tree, type);
    }

    private Object collection(final List<?> stored, final StoredType type) {
        final Collection<Object> elements = type.newCollection(stored instanceof Cbor.SortedList);
        stored.forEach(element -> elements.add(key(element, type)));
        requireAll(stored.size(), elements.size(), type);
        return elements;
    }

    private Object map(final Map<?, ?> stored, final StoredType type) {
        final Map<Object, Object> entries = type.newMap(stored instanceof Cbor.SortedKeys);
        stored.forEach((key, value) -> entries.put(key(key, type), value(value, type.mapValue())));
        requireAll(stored.size(), entries.size(), type);
        return entries;
    }

    /** Reads an element of a collection, or a key of a map. */
    private Object key(final Object tree, final StoredType container) {
        final Object key = value(tree, container.element());
        return container.isSorted() ? as(Comparable.class, key, container.element()) : key;
    }

    private void requireAll(final int stored, final int kept, final StoredType type) {
        if (refusesLoss() && kept < stored) {
            throw new CodecException("a " + type + " would drop duplicates" + KEEP_TYPE);
        }
    }

    private Object array(final List<?> stored, final StoredType type) {
        final Object array = Array.newInstance(type.raw().getComponentType(), stored.size());
        for (int i = 0; i < stored.size(); i++) {
            Array.set(array, i, value(stored.get(i), type.element()));
        }
        return array;
    }

    private static Object unit(final Object tree, final StoredType type) {
        as(Map.class, tree, type);
        try {
            return type.raw().getField("INSTANCE").get(null);
        } catch (final ReflectiveOperationException e) {
            throw new CodecException(type + " has no instance", e);
        }
    }

    private Object record(final Map<?, ?> stored, final StoredType type) {
        final RecordShape shape = RecordShape.of(type.raw());
        for (final Object name : stored.keySet()) {
            if (refusesUnknownFields && name != null && !shape.has(name, isComplete)) {
                throw new CodecException(type + " has no field " + name + "; update this member or,"
                        + " if the field was renamed, annotate it with @StoredAs");
            }
        }
        final Map<?, ?> defaults =
                stored.containsKey(null) ? as(Map.class, stored.get(null), type) : Map.of();
        final Object[] values = new Object[shape.fields().size()];
        int place = 0;
        for (final RecordShape.Field field : shape.fields()) {
            final String name = isComplete ? field.name() : shape.nameInFormat1(field, stored);
            final Map<?, ?> source = stored.containsKey(name) ? stored : defaults;
            try {
                values[place++] = source.containsKey(name) ? field(source.get(name), field.type())
                        : field.type().defaultValue();
            } catch (final CodecException e) {
                throw new CodecException(field.toString(), e);
            }
        }
        return shape.create(values);
    }

    /** In format 1, a field that is stored as null is null even if it is an Optional. */
    private Object field(final Object tree, final StoredType type) {
        if (tree != null || isComplete) {
            return value(tree, type);
        }
        return type.isPrimitive() ? type.defaultValue() : null;
    }

    private Object variant(final Map<?, ?> stored, final StoredType sealed) {
        if (stored.size() != 1 || stored.containsValue(null)) {
            throw new CodecException("the stored value does not name a subclass of " + sealed
                    + KEEP_TYPE);
        }
        final Map.Entry<?, ?> only = stored.entrySet().iterator().next();
        final String name = as(String.class, only.getKey(), sealed);
        return value(only.getValue(),
                StoredType.of((Class<?>) Alternatives.of(sealed.raw()).named(name)));
    }
}
