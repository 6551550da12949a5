package io.quorate.typed;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A declared Java type, as {@link Codec#records} stores it. The writer, the reader and the check at
 * the start all go by this description, so they accept the same types.
 *
 * @param raw       the class of its values; for a primitive, its wrapper
 * @param arguments the type of the elements; for a map, those of the keys and of the values
 */
record StoredType(Type declared, Kind kind, Class<?> raw, List<StoredType> arguments) {
    /** How the values of a type are stored. */
    enum Kind {
        BOOLEAN, INTEGER, FLOAT, BYTES, TEXT, ENUM, RECORD, SEALED, OPTIONAL, COLLECTION, ARRAY,
        MAP,
        /** Kotlin's {@code Unit}. */
        UNIT,
        /** Only null can be stored. */
        UNSUPPORTED
    }

    private static final Map<Class<?>, Kind> SCALARS = Map.of(Boolean.class, Kind.BOOLEAN,
            Byte.class, Kind.INTEGER, Short.class, Kind.INTEGER, Character.class, Kind.INTEGER,
            Integer.class, Kind.INTEGER, Long.class, Kind.INTEGER, Float.class, Kind.FLOAT,
            Double.class, Kind.FLOAT, byte[].class, Kind.BYTES);
    /** Classes that are stored as their {@code toString}, and what parses that. */
    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.ofEntries(
            Map.entry(String.class, text -> text),
            Map.entry(UUID.class, UUID::fromString),
            Map.entry(BigInteger.class, BigInteger::new),
            Map.entry(BigDecimal.class, BigDecimal::new),
            Map.entry(Instant.class, Instant::parse),
            Map.entry(Duration.class, Duration::parse),
            Map.entry(Period.class, Period::parse),
            Map.entry(LocalDate.class, LocalDate::parse),
            Map.entry(LocalTime.class, LocalTime::parse),
            Map.entry(LocalDateTime.class, LocalDateTime::parse),
            Map.entry(OffsetTime.class, OffsetTime::parse),
            Map.entry(OffsetDateTime.class, OffsetDateTime::parse));
    private static final Set<Class<?>> COLLECTIONS = Set.of(List.class, ArrayList.class, Set.class,
            HashSet.class, LinkedHashSet.class, SortedSet.class, NavigableSet.class, TreeSet.class);
    private static final Set<Class<?>> MAPS = Set.of(Map.class, HashMap.class, LinkedHashMap.class,
            SortedMap.class, NavigableMap.class, TreeMap.class);
    private static final ClassValue<StoredType> OF_CLASSES = new ClassValue<>() {
        @Override
        protected StoredType computeValue(final Class<?> type) {
            final Class<?> raw = MethodType.methodType(type).wrap().returnType();
            return new StoredType(type, kindOf(raw), raw,
                    raw.isArray() ? List.of(of(raw.getComponentType())) : List.of());
        }
    };

    static StoredType of(final Type type) {
        return switch (type) {
            case Class<?> plain -> OF_CLASSES.get(plain);
            case ParameterizedType generic -> {
                final Class<?> raw = (Class<?>) generic.getRawType();
                yield new StoredType(type, kindOfGeneric(raw), raw,
                        Stream.of(generic.getActualTypeArguments()).map(StoredType::of).toList());
            }
            case GenericArrayType array -> {
                final StoredType element = of(array.getGenericComponentType());
                yield new StoredType(type, Kind.ARRAY, element.raw.arrayType(), List.of(element));
            }
            case WildcardType wildcard -> {                      // Kotlin declares these
                final StoredType bound = of(wildcard.getUpperBounds()[0]);
                yield new StoredType(type, bound.kind, bound.raw, bound.arguments);
            }
            case null, default -> new StoredType(type, Kind.UNSUPPORTED, Object.class, List.of());
        };
    }

    private static Kind kindOf(final Class<?> type) {
        if (type.getTypeParameters().length > 0) {
            return Kind.UNSUPPORTED;
        } else if (SCALARS.containsKey(type)) {
            return SCALARS.get(type);
        } else if (PARSERS.containsKey(type)) {
            return Kind.TEXT;
        } else if (type.isArray()) {
            return Kind.ARRAY;
        } else if (type.isRecord()) {
            return Kind.RECORD;
        } else if (type.isEnum()) {
            return Kind.ENUM;
        } else if (type.isInterface() && type.isSealed()) {
            return Kind.SEALED;
        }
        return type.getName().equals("kotlin.Unit") ? Kind.UNIT : Kind.UNSUPPORTED;
    }

    private static Kind kindOfGeneric(final Class<?> raw) {
        if (COLLECTIONS.contains(raw)) {
            return Kind.COLLECTION;
        } else if (MAPS.contains(raw)) {
            return Kind.MAP;
        }
        return raw == Optional.class ? Kind.OPTIONAL : Kind.UNSUPPORTED;
    }

    /** The type of the elements, or of a map's keys. */
    StoredType element() {
        return arguments.get(0);
    }

    StoredType mapValue() {
        return arguments.get(1);
    }

    boolean isPrimitive() {
        return declared instanceof Class<?> plain && plain.isPrimitive();
    }

    boolean isSorted() {
        return SortedSet.class.isAssignableFrom(raw) || SortedMap.class.isAssignableFrom(raw);
    }

    Object parse(final String text) {
        return PARSERS.get(raw).apply(text);
    }

    /** Creates an empty collection of this type, whose order is the same on all members. */
    Collection<Object> newCollection(final boolean wasSorted) {
        if (List.class.isAssignableFrom(raw)) {
            return new ArrayList<>();
        }
        return isSorted() || wasSorted && raw == Set.class ? new TreeSet<>()
                : new LinkedHashSet<>();
    }

    /** Creates an empty map of this type, whose order is the same on all members. */
    Map<Object, Object> newMap(final boolean wasSorted) {
        return isSorted() || wasSorted && raw == Map.class ? new TreeMap<>()
                : new LinkedHashMap<>();
    }

    /** The value of a field of this type in a record that was stored without that field. */
    Object defaultValue() {
        return switch (kind) {
            case OPTIONAL -> Optional.empty();
            case COLLECTION -> newCollection(false);
            case MAP -> newMap(false);
            default ->
                isPrimitive() ? Array.get(Array.newInstance((Class<?>) declared, 1), 0) : null;
        };
    }

    CodecException unsupported() {
        return new CodecException("Codec.records() cannot store " + this + "; use "
                + (raw == ZonedDateTime.class
                        ? "OffsetDateTime, as the rules of a zone may differ between members"
                        : "a record without type parameters, or another of the types that its"
                                + " comment lists"));
    }

    @Override
    public String toString() {
        return declared.getTypeName();
    }
}
