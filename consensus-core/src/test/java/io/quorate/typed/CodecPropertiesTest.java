package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.LogLines;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random values of generated record shapes; {@code -Dcodec.seed=N} draws others. */
class CodecPropertiesTest {
    private static final long SEED = Long.getLong("codec.seed", 1);
    private static final int VALUES = 60;
    private static final RecordCodec CODEC = RecordCodec.INSTANCE;
    private static GeneratedRecords records;

    private interface Property {
        void check(Object value, Class<?> newer) throws ReflectiveOperationException;
    }

    @BeforeAll
    static void compile(@TempDir final Path folder) throws IOException {
        records = new GeneratedRecords(SEED, folder);
    }

    @AfterAll
    static void close() throws IOException {
        records.close();
    }

    private static void forAll(final Property property) throws ReflectiveOperationException {
        final RandomValues values = new RandomValues(SEED);
        for (int i = 0; i < GeneratedRecords.SHAPES * VALUES; i++) {
            final Object value = values.of(records.older(i / VALUES));
            try {
                property.check(value, records.newer(i / VALUES));
            } catch (final AssertionError | CodecException e) {
                throw new AssertionError("seed " + SEED + ": " + value + ": " + e, e);
            }
        }
    }

    private static Object convert(final Object value, final Encoding encoding, final Class<?> to) {
        return CODEC.decode(new CborTreeBuilder(encoding, null).encode(value, value.getClass()),
                to);
    }

    @Test
    void everyValueComesBackExactly() throws ReflectiveOperationException {
        forAll((value, newer) -> assertMeansTheSame(value,
                convert(value, Encoding.COMPLETE, value.getClass())));
    }

    @ParameterizedTest
    @EnumSource(names = {"OLD_REPLY", "DIRECT"})
    void anyOtherValueOfFormat1ComesBackExactlyOrWithAWarning(final Encoding encoding)
            throws ReflectiveOperationException {
        try (LogLines log = LogLines.of("io.quorate.typed")) {
            forAll((value, newer) -> {
                try {
                    assertMeansTheSame(value, convert(value, encoding, value.getClass()));
                } catch (final AssertionError | CodecException changed) {
                    assertTrue(log.lines().stream().anyMatch(line -> reaches(value.getClass(),
                            line.substring(0, line.indexOf('.')))), changed::toString);
                }
            });
        }
    }

    /** Whether a generated record is the named one, or has it somewhere within. */
    private static boolean reaches(final Class<?> record, final String name) {
        return record.getSimpleName().equals(name) || RecordShape.of(record).fields().stream()
                .flatMap(field -> classesIn(field.type()))
                .anyMatch(inner -> inner.isRecord() && inner != record && reaches(inner, name));
    }

    private static Stream<Class<?>> classesIn(final StoredType type) {
        return Stream.concat(Stream.of(type.raw()),
                type.arguments().stream().flatMap(CodecPropertiesTest::classesIn));
    }

    @Test
    void everyValueKeepsItsMeaningAfterTheSafeChanges() throws ReflectiveOperationException {
        forAll((value, newer) -> assertMeansTheSame(value,
                convert(value, Encoding.COMPLETE, newer)));
    }

    @Test
    void anOlderMemberReadsWhatANewerOneHasMadeOfItsValue() throws ReflectiveOperationException {
        forAll((value, newer) -> assertMeansTheSame(value, convert(
                convert(value, Encoding.COMPLETE, newer), Encoding.COMPLETE, value.getClass())));
    }

    @Test
    void anOlderMemberUnderstandsAllOfANewerValueOrRefusesIt() throws ReflectiveOperationException {
        final RandomValues values = new RandomValues(~SEED);
        final AtomicInteger understood = new AtomicInteger();
        forAll((value, newer) -> {
            final Object sent = values.of(newer);
            final Object read;
            try {
                read = convert(sent, Encoding.COMPLETE, value.getClass());
            } catch (final CodecException refused) {
                return;
            }
            assertMeansTheSame(read, sent);
            understood.incrementAndGet();
        });

        assertTrue(understood.get() > 5 * VALUES, understood + " were understood");
    }

    @Test
    void ifAnOlderMemberRefusesAValueItUsesSomethingNewAndTheDigestsDiffer() throws Exception {
        final RandomValues values = new RandomValues(SEED);
        final Map<Class<?>, Set<CborTreeBuilder.Feature>> accepted = new HashMap<>();
        forAll((value, newer) -> {
            final Set<CborTreeBuilder.Feature> known =
                    accepted.computeIfAbsent(newer, absent -> new HashSet<>());
            final Set<CborTreeBuilder.Feature> used = new HashSet<>();
            final byte[] sent =
                    new CborTreeBuilder(Encoding.COMPLETE, used).encode(values.of(newer), newer);
            try {
                CODEC.decode(sent, value.getClass());
                known.addAll(used);
            } catch (final CodecException refused) {
                assertFalse(known.containsAll(used), refused::getMessage);
                assertNotEquals(TypeDigest.of(newer), TypeDigest.of(value.getClass()));
            }
        });
    }

    /** It is compiled with an annotation for fields alone, which is where Kotlin puts it. */
    @Test
    void aFieldThatKotlinHasRenamedIsReadUnderBothNames(@TempDir final Path folder)
            throws Exception {
        record Before(int r) {
        }
        record Ignored(int radius) {
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none",
                "-d", folder.toString(), Files.writeString(folder.resolve("Circle.java"), """
                        package io.quorate.typed;
                        import java.lang.annotation.*;
                        @Retention(RetentionPolicy.RUNTIME) @Target(ElementType.FIELD)
                        @interface StoredAs { String value(); }
                        record Circle(@StoredAs("r") int radius) {}""").toString()));
        final Class<?> circle = MethodHandles.lookup()
                .defineClass(Files.readAllBytes(folder.resolve("io/quorate/typed/Circle.class")));

        final Object read = convert(new Before(7), Encoding.COMPLETE, circle);

        assertEquals("Circle[radius=7]", read.toString());
        assertEquals(read, convert(new Before(7), Encoding.OLD_REPLY, circle));
        assertEquals(read, convert(new Ignored(7), Encoding.OLD_REPLY, circle));
        assertEquals(new Ignored(7), convert(read, Encoding.OLD_REPLY, Ignored.class));
    }

    /** Compares a value with one of the same or of the newer version, the order included. */
    private static void assertMeansTheSame(final Object older, final Object newer)
            throws ReflectiveOperationException {
        if (older == null || newer == null) {
            assertEquals(older, newer);
        } else if (older instanceof Record) {
            assertSameName(older.getClass().getSimpleName(), newer.getClass().getSimpleName());
            assertSameFields(older, newer);
        } else if (older instanceof Enum<?> constant) {
            assertSameName(constant.name(), ((Enum<?>) newer).name());
        } else if (partsOf(older) != null) {
            assertEquals(partsOf(older).size(), partsOf(newer).size());
            for (int i = 0; i < partsOf(older).size(); i++) {
                assertMeansTheSame(partsOf(older).get(i), partsOf(newer).get(i));
            }
        } else if (older instanceof Number number && older.getClass() != newer.getClass()) {
            assertEquals(number.doubleValue(), ((Number) newer).doubleValue());
        } else {
            assertEquals(older, newer);
        }
    }

    private static void assertSameName(final String older, final String newer) {
        assertEquals(older, newer.replace(GeneratedRecords.RENAMED, ""));
    }

    private static void assertSameFields(final Object older, final Object newer)
            throws ReflectiveOperationException {
        for (final RecordComponent field : newer.getClass().getRecordComponents()) {
            final Object value = field.getAccessor().invoke(newer);
            final RecordComponent before = Stream.of(older.getClass().getRecordComponents())
                    .filter(each -> field.getName().startsWith(each.getName())).findAny()
                    .orElse(null);
            if (before != null) {
                final boolean isWrapped =
                        field.getType() == Optional.class && before.getType() != Optional.class;
                final Object was = before.getAccessor().invoke(older);
                assertMeansTheSame(isWrapped ? Optional.ofNullable(was) : was, value);
            } else if (field.getGenericType() instanceof ParameterizedType) {
                assertEquals(List.of(), partsOf(value));
            } else {
                assertEquals(Array.get(Array.newInstance(field.getType(), 1), 0), value);
            }
        }
    }

    private static List<?> partsOf(final Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.stream().toList();
            case Collection<?> elements -> elements.stream().toList();
            case Map<?, ?> map ->
                Stream.concat(map.keySet().stream(), map.values().stream()).toList();
            default -> !value.getClass().isArray() ? null : IntStream
                    .range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList();
        };
    }
}
