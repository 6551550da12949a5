package io.quorate.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import org.agrona.BitUtil;

/**
 * Turns a value into a tree for {@link Cbor}.
 * <pre>
 *   a record             a map of its fields. In format 2, those that have their type's default
 *                        are in a second map under the key null; a reader may lack these
 *   a sealed interface   a map of one entry, whose key names the class
 *   a constant           its name
 *   an Optional          its content, so that a field can be wrapped in one. It is null if it is
 *                        empty, simple value n if it is empty inside n others, undefined if null
 * </pre>
 * Format 1 has no simple values. There, null in a field always means null.
 */
final class CborTreeBuilder {
    /**
     * Something in a value that another version of the program may not read.
     *
     * @param field null outside a record
     * @param place within the field: a 1, then a bit for each map, which is set for its values
     * @param what  a constant, a class, the bits that a number needs, whether the field has its
     *              default, or the type of a value that is null or empty
     */
    record Feature(RecordShape.Field field, long place, Object what) {
    }

    private static final String COPY = "store a copy in a LinkedHashMap or LinkedHashSet, and"
            + " rebuild it after decoding";
    private static final Set<Object> ZEROS =
            Set.of(false, (byte) 0, (short) 0, '\0', 0, 0L, 0f, 0d);
    /** They hide whether a cache or an {@code EnumMap} is behind them. */
    private static final Set<Class<?>> WRITABLE_WRAPPERS =
            Set.of(Collections.synchronizedMap(Map.of()).getClass(),
                    Collections.synchronizedSet(Set.of()).getClass(),
                    Collections.checkedMap(Map.of(), Object.class, Object.class).getClass(),
                    Collections.checkedSet(Set.of(), Object.class).getClass(),
                    Collections.newSetFromMap(Map.of()).getClass(),
                    Collections.newSequencedSetFromMap(new LinkedHashMap<>()).getClass());

    private final Encoding encoding;
    private final Set<Feature> features;
    private RecordShape.Field field;
    private long place = 1;
    private int depth;

    /** Creates a builder that adds to {@code features}, unless that is null. */
    CborTreeBuilder(final Encoding encoding, final Set<Feature> features) {
        this.encoding = encoding;
        this.features = features;
    }

    byte[] encode(final Object value, final Type type) {
        return Cbor.write(tree(value, StoredType.of(type)), encoding.isFormat2());
    }

    private Object tree(final Object value, final StoredType type) {
        if (value == null && !type.isPrimitive()) {
            note(type.declared());
            return type.kind() == StoredType.Kind.OPTIONAL
                    ? special(Cbor.Simple.UNDEFINED, "null in place of an Optional") : null;
        } else if (!type.raw().isInstance(value)) {
            throw new CodecException((value == null ? "null" : value.getClass().getName())
                    + " is no " + type);
        } else if (++depth > Cbor.DEPTH_MAX) {
            throw new CodecException("values are nested more than " + Cbor.DEPTH_MAX
                    + " deep; use a list");
        }
        final Object tree = treeOf(value, type);
        depth--;
        return tree;
    }

    private Object treeAt(final long inner, final Object value, final StoredType type) {
        final long outer = place;
        place = inner;
        final Object tree = tree(value, type);
        place = outer;
        return tree;
    }

    private Object treeOf(final Object value, final StoredType type) {
        return switch (type.kind()) {
            case BOOLEAN, BYTES -> value;
            case INTEGER -> integer(value instanceof Character letter ? letter
                    : ((Number) value).longValue());
            case FLOAT -> real(((Number) value).doubleValue());
            case TEXT -> wellFormed(value.toString());
            case ENUM -> nameOf(value, type);
            case RECORD -> fields(value, RecordShape.of(type.raw()));
            case SEALED -> Map.of(nameOf(StoredNames.classOf(value), type),
                    tree(value, StoredType.of(StoredNames.classOf(value))));
            case OPTIONAL -> optional((Optional<?>) value, type.element());
            case COLLECTION -> list((Collection<?>) value, type);
            case ARRAY -> IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> tree(Array.get(value, i), type.element())).toList();
            case MAP -> map((Map<?, ?>) value, type);
            case UNIT -> Map.of();
            case UNSUPPORTED -> throw type.unsupported();
        };
    }

    private void note(final Object what) {
        if (features != null) {
            features.add(new Feature(field, place, what));
        }
    }

    private Object special(final Cbor.Simple tree, final String what) {
        if (encoding.isFormat2()) {
            return tree;
        }
        warnOfLoss(what);
        return null;
    }

    private void warnOfLoss(final String what) {
        Warnings.once((field == null ? "a value" : field) + " will not be stored exactly: "
                + (encoding == Encoding.DIRECT
                        ? "Codec.records().encode cannot store " + what + "; use"
                                + " Codec.exactRecords() once all readers have this build"
                        : "the reply to a call of an old client cannot hold " + what
                                + "; update that client"));
    }

    private long integer(final long number) {
        final int bits = Long.SIZE + 1 - Long.numberOfLeadingZeros(number < 0 ? ~number : number);
        note(Math.max(Byte.SIZE, BitUtil.findNextPositivePowerOfTwo(bits)));
        return number;
    }

    private double real(final double number) {
        note(Double.compare((float) number, number) == 0 ? Float.SIZE : Double.SIZE);
        return number;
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

    private String nameOf(final Object alternative, final StoredType type) {
        note(alternative);
        return Alternatives.of(type.raw()).nameOf(alternative);
    }

    private Object optional(final Optional<?> value, final StoredType content) {
        if (value.isEmpty()) {
            note(content.declared());
            return null;
        }
        final Object tree = tree(value.get(), content);
        if (tree == null) {
            return special(new Cbor.Simple(1), "an empty Optional inside another");
        }
        return tree instanceof Cbor.Simple empty ? new Cbor.Simple(empty.value() + 1) : tree;
    }

    private List<Object> list(final Collection<?> elements, final StoredType type) {
        final List<Object> list =
                needsMark(elements, type) ? new Cbor.SortedList()
                        : new ArrayList<>(elements.size());
        elements.forEach(element -> list.add(tree(element, type.element())));
        return list;
    }

    private Map<Object, Object> map(final Map<?, ?> entries, final StoredType type) {
        final Map<Object, Object> map =
                needsMark(entries, type) ? new Cbor.SortedKeys() : new LinkedHashMap<>();
        entries.forEach((key, value) -> map.put(treeAt(2 * place, key, type.element()),
                treeAt(2 * place + 1, value, type.mapValue())));
        if (map.size() < entries.size() && encoding == Encoding.DIRECT) {
            warnOfLoss("two keys with the same content");
        } else if (map.size() < entries.size()) {
            throw new CodecException("two keys of a map have the same content; use keys that are"
                    + " equal if their content is, which arrays are not");
        }
        return map;
    }

    /** Whether a set or map would lose its order without a mark. Throws if it would in any case. */
    private boolean needsMark(final Object container, final StoredType type) {
        if (encoding != Encoding.SNAPSHOT && !type.isSorted()) {
            return false;
        }
        final boolean isSorted = switch (container) {
            case SortedMap<?, ?> map -> requireNaturalOrder(map.comparator());
            case SortedSet<?> set -> requireNaturalOrder(set.comparator());
            case EnumMap<?, ?> _ -> true;
            case EnumSet<?> _ -> true;
            case Map<?, ?> map -> wrapsSorted(map.keySet());
            case Set<?> set -> wrapsSorted(set);
            default -> false;
        };
        if (container instanceof IdentityHashMap || container instanceof WeakHashMap
                || container instanceof LinkedHashMap && isCache(container)
                || !isSorted && WRITABLE_WRAPPERS.contains(container.getClass())) {
            throw new CodecException("a " + container.getClass().getName() + " that may drop,"
                    + " reorder or compare keys in its own way would come back as a plain map; "
                    + COPY);
        }
        return isSorted && !type.isSorted();
    }

    /** Sees through wrappers such as those of {@code Collections}, which pass on a spliterator. */
    private static boolean wrapsSorted(final Set<?> set) {
        final Spliterator<?> keys = set.spliterator();
        return keys.hasCharacteristics(Spliterator.SORTED)
                && requireNaturalOrder(keys.getComparator());
    }

    private static boolean requireNaturalOrder(final Comparator<?> order) {
        if (order != null && !order.equals(Comparator.naturalOrder())) {
            throw new CodecException("a comparator cannot be stored; use the natural order, or "
                    + COPY);
        }
        return true;
    }

    /** Whether a map is in the order of access, which only a trial shows, or may evict entries. */
    @SuppressWarnings("unchecked")
    private static boolean isCache(final Object map) {
        if (map.getClass() != LinkedHashMap.class) {
            return true;
        }
        final SequencedMap<Object, Object> trial =
                (SequencedMap<Object, Object>) ((LinkedHashMap<?, ?>) map).clone();
        trial.clear();
        trial.put(1, 1);
        trial.put(2, 2);
        return !trial.get(1).equals(trial.firstEntry().getKey());
    }

    private Map<Object, Object> fields(final Object record, final RecordShape shape) {
        final RecordShape.Field outer = field;
        final Map<Object, Object> map = new LinkedHashMap<>();
        final Map<Object, Object> defaults = new LinkedHashMap<>();
        for (final RecordShape.Field each : shape.fields()) {
            field = each;
            final Object value = each.of(record);
            try {
                final boolean isDefault = isDefault(value, each.type());
                if (value == null && !isDefault && encoding == Encoding.DIRECT) {
                    warnOfLoss("null in place of a " + each.type());
                }
                note(isDefault);
                final boolean isComplete = encoding.isFormat2();
                final Object tree = value == null && !isComplete
                        && each.type().kind() == StoredType.Kind.OPTIONAL ? null
                                : treeAt(1, value, each.type());
                final boolean isLost =
                        tree == null && (value != null || encoding == Encoding.DIRECT);
                (isDefault || isLost ? defaults : map)
                        .put(isComplete ? each.name() : each.oldName(), tree);
            } catch (final CodecException e) {
                throw new CodecException(each.toString(), e);
            }
        }
        field = outer;
        if (encoding.isFormat2() && !defaults.isEmpty()) {
            map.put(null, defaults);
        }
        return map;
    }

    /** Whether a value equals {@link StoredType#defaultValue}. */
    static boolean isDefault(final Object value, final StoredType type) {
        return switch (type.kind()) {
            case OPTIONAL -> value instanceof Optional<?> optional && optional.isEmpty();
            case COLLECTION -> value instanceof Collection<?> elements && elements.isEmpty();
            case MAP -> value instanceof Map<?, ?> entries && entries.isEmpty();
            default -> value == null || type.isPrimitive() && ZEROS.contains(value);
        };
    }
}
