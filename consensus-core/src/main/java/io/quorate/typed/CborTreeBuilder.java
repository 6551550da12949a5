package io.quorate.typed;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Turns a value into a tree for {@link Cbor}. A record is a map of its fields, a value of a sealed
 * interface a map of one entry with the name of its class, a constant its name. A field that has
 * the value of a missing one is left out, so a reader that lacks the field reads the same.
 */
final class CborTreeBuilder {
    private static final Set<Object> ZEROS =
            Set.of(false, (byte) 0, (short) 0, '\0', 0, 0L, 0f, 0d);

    private final Consumer<Object> onUsed;
    private int depth;

    CborTreeBuilder(final Consumer<Object> onUsed) {
        this.onUsed = onUsed;
    }

    Object tree(final Object value, final Type type) {
        if (value == null) {
            return null;
        }
        if (++depth > Cbor.DEPTH_MAX) {
            throw new CodecException("values are nested more than " + Cbor.DEPTH_MAX
                    + " deep; use a list");
        }
        final Object tree = treeOf(value, type, JavaTypes.classOf(type));
        depth--;
        return tree;
    }

    private Object treeOf(final Object value, final Type type, final Class<?> declared) {
        if (!declared.isInstance(value)) {
            throw new CodecException(value.getClass().getName() + " is no " + type.getTypeName());
        } else if (JavaTypes.AS_TEXT.containsKey(declared)) {
            return wellFormed(value.toString());
        } else if (declared == Boolean.class || declared == byte[].class) {
            return value;
        } else if (declared == Double.class || declared == Float.class) {
            return ((Number) value).doubleValue();
        } else if (declared == Long.class || declared == Integer.class || declared == Short.class
                || declared == Byte.class) {
            return ((Number) value).longValue();
        } else if (declared == Character.class) {
            return (long) (Character) value;
        } else if (declared == Optional.class) {
            return tree(((Optional<?>) value).orElse(null), JavaTypes.argument(type, 0));
        } else if (declared == List.class || declared == Set.class) {
            return list((Collection<?>) value, JavaTypes.argument(type, 0));
        } else if (declared == Map.class) {
            return map((Map<?, ?>) value, type);
        }
        return named(value, declared);
    }

    private Object named(final Object value, final Class<?> declared) {
        if (declared.isRecord()) {
            return fields(value, RecordShape.of(declared));
        } else if (declared.isEnum()) {
            onUsed.accept(value);
            return StoredNames.of((Enum<?>) value);
        } else if (declared.isInterface() && declared.isSealed()) {
            final Class<?> variant = JavaTypes.variant(declared,
                    StoredNames.of(StoredNames.classOf(value)));
            onUsed.accept(variant);
            return Map.of(StoredNames.of(variant), tree(value, variant));
        }
        throw JavaTypes.unsupported(declared);
    }

    /** Rejects text with half a surrogate pair, which UTF-8 cannot encode. */
    private static String wellFormed(final String text) {
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            if (Character.getType(text.codePointAt(at)) == Character.SURROGATE) {
                throw new CodecException("a text has half a surrogate pair at " + at
                        + "; send binary data as byte[]");
            }
        }
        return text;
    }

    private List<Object> list(final Collection<?> elements, final Type type) {
        final List<Object> list = new ArrayList<>(elements.size());
        elements.forEach(element -> list.add(tree(element, type)));
        return list;
    }

    private Map<Object, Object> map(final Map<?, ?> entries, final Type type) {
        final Map<Object, Object> map = new LinkedHashMap<>();
        entries.forEach((key, value) -> map.put(tree(key, JavaTypes.argument(type, 0)),
                tree(value, JavaTypes.argument(type, 1))));
        return map;
    }

    private Map<Object, Object> fields(final Object record, final RecordShape shape) {
        final Map<Object, Object> map = new LinkedHashMap<>();
        for (final RecordShape.Field field : shape.fields()) {
            final Object value = field.of(record);
            try {
                final Object tree = tree(value, field.type());
                if (tree != null && !isLikeMissing(value, field.type())) {
                    onUsed.accept(field);
                    map.put(field.name(), tree);
                }
            } catch (final CodecException e) {
                throw new CodecException(field.toString(), e);
            }
        }
        return map;
    }

    private static boolean isLikeMissing(final Object value, final Type type) {
        return type instanceof Class<?> plain ? plain.isPrimitive() && ZEROS.contains(value)
                : value instanceof Collection<?> elements && elements.isEmpty()
                        || value instanceof Map<?, ?> entries && entries.isEmpty();
    }
}
