package io.quorate.typed;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Draws values of any declared type, with many nulls, defaults and extremes. */
final class RandomValues {
    private static final int DEPTH_MAX = 5;
    private static final List<Object> SAMPLES = List.of(false, true,
            (byte) 0, Byte.MIN_VALUE, Byte.MAX_VALUE, (short) 0, Short.MIN_VALUE, Short.MAX_VALUE,
            0, -1, 24, 65_536, Integer.MIN_VALUE, Integer.MAX_VALUE,
            0L, 1L << 32, Long.MIN_VALUE, Long.MAX_VALUE, '\0', '\ud800', Character.MAX_VALUE,
            0f, -0f, 0.1f, Float.NaN, Float.MIN_VALUE, Float.NEGATIVE_INFINITY,
            0d, -0d, 0.1, Double.NaN, Double.MIN_VALUE, Double.MAX_VALUE,
            "", "\0", "null", "caffè 😀", "x".repeat(256), new UUID(0, 0), new UUID(-1, -1),
            BigInteger.ZERO, BigInteger.TEN.pow(40).negate(),
            BigDecimal.ZERO, new BigDecimal("-1.50"), new BigDecimal("0E+3"),
            BigDecimal.valueOf(12, Integer.MIN_VALUE), BigDecimal.valueOf(12, Integer.MAX_VALUE),
            Instant.EPOCH, Instant.MIN, Instant.MAX, Duration.ZERO, Duration.ofNanos(-1),
            Duration.ofSeconds(-61, 1), Duration.ofSeconds(Long.MIN_VALUE),
            Duration.ofSeconds(Long.MAX_VALUE, 999_999_999),
            Period.ZERO, Period.of(Integer.MIN_VALUE, 13, Integer.MAX_VALUE),
            LocalDate.EPOCH, LocalDate.MIN, LocalDate.MAX, LocalTime.MIN, LocalTime.MAX,
            LocalDateTime.MIN, LocalDateTime.MAX, OffsetTime.MIN, OffsetTime.MAX,
            OffsetDateTime.MIN, OffsetDateTime.MAX,
            OffsetDateTime.parse("2026-03-29T02:30+00:53:28"));

    private final SplittableRandom random;

    RandomValues(final long seed) {
        random = new SplittableRandom(seed);
    }

    Object of(final Class<?> record) throws ReflectiveOperationException {
        return present(record, 0);
    }

    private Object value(final Type type, final int depth) throws ReflectiveOperationException {
        return !raw(type).isPrimitive() && (depth > DEPTH_MAX || random.nextInt(5) == 0) ? null
                : present(type, depth + 1);
    }

    private Object present(final Type type, final int depth) throws ReflectiveOperationException {
        final Class<?> raw = MethodType.methodType(raw(type)).wrap().returnType();
        if (type instanceof WildcardType wildcard) {
            return present(wildcard.getUpperBounds()[0], depth);
        } else if (type instanceof ParameterizedType generic) {
            return container(raw, generic.getActualTypeArguments(), depth);
        } else if (raw.isArray()) {
            final Object array = Array.newInstance(raw.getComponentType(), random.nextInt(3));
            for (int i = 0; i < Array.getLength(array); i++) {
                Array.set(array, i, value(type instanceof GenericArrayType generic
                        ? generic.getGenericComponentType() : raw.getComponentType(), depth));
            }
            return array;
        } else if (raw.isRecord()) {
            final List<Object> fields = new ArrayList<>();
            for (final RecordComponent field : raw.getRecordComponents()) {
                fields.add(value(field.getGenericType(), depth));
            }
            return raw.getConstructors()[0].newInstance(fields.toArray());
        } else if (raw.isEnum()) {
            return any(raw.getEnumConstants());
        } else if (raw.isSealed()) {
            return present(any(raw.getPermittedSubclasses()), depth);
        }
        return raw.getName().equals("kotlin.Unit") ? raw.getField("INSTANCE").get(null)
                : any(SAMPLES.stream().filter(raw::isInstance).toArray());
    }

    private Object container(final Class<?> raw, final Type[] arguments, final int depth)
            throws ReflectiveOperationException {
        if (raw == Optional.class) {
            return Optional.ofNullable(value(arguments[0], depth));
        }
        final boolean isSorted = raw.getSimpleName().matches("(Tree|Sorted|Navigable).*");
        final List<Object> elements = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            elements.add(isSorted ? present(arguments[0], depth) : value(arguments[0], depth));
        }
        if (List.class.isAssignableFrom(raw)) {
            return elements;
        } else if (arguments.length == 1) {
            return isSorted ? new TreeSet<>(elements) : new LinkedHashSet<>(elements);
        }
        final Map<Object, Object> map = isSorted ? new TreeMap<>() : new LinkedHashMap<>();
        for (final Object key : elements) {
            map.put(key, value(arguments[1], depth));
        }
        return map;
    }

    private static Class<?> raw(final Type type) {
        if (type instanceof WildcardType wildcard) {
            return raw(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            return raw(array.getGenericComponentType()).arrayType();
        }
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private <T> T any(final T[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
