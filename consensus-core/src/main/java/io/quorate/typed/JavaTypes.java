package io.quorate.typed;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the codec for records knows of Java's types. */
final class JavaTypes {
    /** Classes that are stored as their {@code toString}, and what parses that. */
    static final Map<Class<?>, Function<String, Object>> AS_TEXT = Map.of(
            String.class, text -> text,
            UUID.class, UUID::fromString,
            BigInteger.class, BigInteger::new,
            BigDecimal.class, BigDecimal::new,
            Instant.class, Instant::parse,
            Duration.class, Duration::parse,
            LocalDate.class, LocalDate::parse);

    private static final Set<Class<?>> CONTAINERS =
            Set.of(List.class, Set.class, Map.class, Optional.class);

    private JavaTypes() {
    }

    /** The class of that type; for a primitive, its wrapper. */
    static Class<?> classOf(final Type type) {
        if (type instanceof ParameterizedType generic
                && CONTAINERS.contains(generic.getRawType())) {
            return (Class<?>) generic.getRawType();
        }
        if (type instanceof Class<?> plain && plain.getTypeParameters().length == 0) {
            return plain.isPrimitive() ? MethodType.methodType(plain).wrap().returnType() : plain;
        }
        throw unsupported(type);
    }

    /**
     * Returns a container's element type; for a map, {@code place} 0 is the key type and 1 the
     * value type.
     */
    static Type argument(final Type container, final int place) {
        return ((ParameterizedType) container).getActualTypeArguments()[place];
    }

    /**
     * Returns the one record or enum below {@code sealed} whose stored name is {@code name}.
     *
     * @throws CodecException unless there is exactly one
     */
    static Class<?> variant(final Class<?> sealed, final Object name) {
        final List<Class<?>> found =
                variants(sealed).filter(type -> StoredNames.of(type).equals(name)).distinct()
                        .toList();
        if (found.size() != 1) {
            throw new CodecException(sealed.getName() + " has " + found.size() + " classes named "
                    + name + "; update this program, or name one by @StoredAs");
        }
        return found.get(0);
    }

    private static Stream<Class<?>> variants(final Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(JavaTypes::variants)
                : Stream.of(type);
    }

    static CodecException unsupported(final Type type) {
        return new CodecException("Codec.records() cannot store " + type.getTypeName()
                + "; use a record, or another of the types that its comment lists");
    }
}
