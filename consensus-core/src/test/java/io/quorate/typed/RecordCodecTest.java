package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordCodecTest {
    private static final RecordCodec CODEC = RecordCodec.INSTANCE;
    /** {@code new First("a", 7)}, as logs hold it. */
    private static final String FIRST = "a266776f726b6572616165636f756e7407";

    enum Colour { RED, @StoredAs("BLUE") NAVY }

    sealed interface Shape {
    }

    record Dot() implements Shape {
    }

    record Line(double length) implements Shape {
    }

    record Numbers(boolean truth, byte tiny, short small, char letter, int plain, long large,
            float single, Long boxed) {
    }

    record Texts(String text, UUID id, BigInteger whole, BigDecimal price, Instant at,
            Duration span, LocalDate day, Colour colour) {
    }

    record Nested(List<Shape> shapes, Set<String> tags, Map<Line, List<Integer>> map,
            Optional<Nested> next) {
    }

    record First(String worker, int count) {
    }

    record Second(long count, List<String> tags, @StoredAs("worker") String owner, String note,
            Optional<Long> limit, boolean isUrgent) {
    }

    record Unsupported(StringBuilder text) {
    }

    enum Clash { OLD, @StoredAs("OLD") NEW }

    record Loose(Integer count, List<String> tags, double ratio) {
    }

    record Strict(int count, Set<String> tags, float ratio) {
    }

    record Sorted(TreeSet<String> names) {
    }

    record Chain(Chain next) {
    }

    private static byte[] encode(final Encoding encoding, final Object value) {
        return new CborTreeBuilder(encoding, null).encode(value, value.getClass());
    }

    private static void assertSurvives(final Object value) {
        final Class<?> type = value.getClass();
        assertEquals(value, CODEC.decode(CODEC.encode(value, type), type));
    }

    private static void assertFails(final String words, final Executable call) {
        final String message = assertThrows(CodecException.class, call).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void everySupportedTypeComesBackEqual() {
        assertSurvives(new Numbers(true, Byte.MIN_VALUE, Short.MAX_VALUE, '\ud800',
                Integer.MIN_VALUE, Long.MIN_VALUE, -0f, 0L));
        assertSurvives(new Numbers(false, (byte) 0, (short) 0, '\0', 0, 0, Float.NaN, null));
        assertSurvives(new Texts("caffè 😀", new UUID(1, 2), BigInteger.TEN.pow(30),
                new BigDecimal("1.50"), Instant.ofEpochSecond(1, 5), Duration.ofMillis(-3),
                LocalDate.of(2026, 2, 28), Colour.NAVY));
        assertSurvives(new Nested(Arrays.asList(new Dot(), null, new Line(2.5)), Set.of(""),
                Map.of(new Line(1), List.of(), new Line(0), List.of(1, 2)),
                Optional.of(new Nested(List.of(), Set.of(), Map.of(), Optional.empty()))));
        assertArrayEquals(new byte[300],
                (byte[]) CODEC.decode(CODEC.encode(new byte[300], byte[].class), byte[].class));
    }

    /** The examples of RFC 8949, appendix A. */
    @ParameterizedTest
    @CsvSource({"0, 00", "23, 17", "24, 1818", "1000, 1903e8", "1000000, 1a000f4240",
        "1000000000000, 1b000000e8d4a51000", "-1, 20", "-1000, 3903e7"})
    void numbersAreCbor(final long number, final String hex) {
        assertEquals(hex, HexFormat.of().formatHex(CODEC.encode(number, long.class)));
        assertEquals(number, CODEC.decode(HexFormat.of().parseHex(hex), long.class));
    }

    @Test
    void theStoredFormNeverChanges() {
        assertEquals("c15101054669727374" + FIRST, HexFormat.of().formatHex(
                OldCalls.of(new First("a", 7), CODEC).bytes()));
        assertEquals("c15103054669727374d9d9f7a266776f726b65726161f6a165636f756e7400",
                HexFormat.of().formatHex(RequestFormat
                        .of(new First("a", 0), CODEC, null).bytes()));
        assertEquals("64424c5545", HexFormat.of().formatHex(CODEC.encode(Colour.NAVY,
                Colour.class)));
        assertEquals("a163446f74a0",
                HexFormat.of().formatHex(CODEC.encode(new Dot(), Shape.class)));
    }

    @Test
    void anOldEntryOpensAfterFieldsWereAddedMovedWidenedAndRenamed() {
        assertEquals(new Second(7, List.of(), "a", null, Optional.empty(), false),
                CODEC.decode(HexFormat.of().parseHex(FIRST), Second.class));
    }

    @Test
    void anOlderMemberReadsANewerCommandOnlyWhileItsNewFieldsAreUnused() {
        final byte[] unused = CODEC.encode(
                new Second(7, List.of(), "a", null, Optional.empty(), false), Second.class);
        final byte[] used = CODEC.encode(
                new Second(7, List.of(), "a", null, Optional.empty(), true), Second.class);

        assertEquals(new First("a", 7), CODEC.decode(unused, First.class));
        assertFails("has no field isUrgent", () -> CODEC.decode(used, First.class));
        assertEquals(new First("a", 7), CODEC.decodeReply(used, First.class));
    }

    @Test
    void aSetKeepsItsOrderSoThatAllMembersIterateAlike() {
        final List<String> order = List.of("z", "a", "m", "b");
        final Nested value =
                new Nested(List.of(), new LinkedHashSet<>(order), Map.of(), Optional.empty());

        final Nested decoded =
                (Nested) CODEC.decode(CODEC.encode(value, Nested.class), Nested.class);

        assertEquals(order, List.copyOf(decoded.tags()));
    }

    @Test
    void whatCannotBeStoredIsRefusedByTheNameOfItsField() {
        assertFails("Unsupported.text: Codec.records() cannot store java.lang.StringBuilder",
                () -> CODEC.encode(new Unsupported(new StringBuilder()), Unsupported.class));
        assertFails("First.worker: a text has half a surrogate pair",
                () -> CODEC.encode(new First("a\ud800", 0), First.class));
        assertFails("First.count: 4294967296 does not fit", () -> CODEC.decode(CODEC.encode(
                new Second(1L << 32, List.of(), null, null, Optional.empty(), false), Second.class),
                First.class));
    }

    @Test
    void nestingThatWouldOverflowAMembersStackIsRefusedOnBothSides() {
        Nested value = null;
        for (int i = 0; i < Cbor.DEPTH_MAX; i++) {
            value = new Nested(null, null, null, Optional.ofNullable(value));
        }
        final Nested deep = value;
        final byte[] lists = new byte[100_000];
        Arrays.fill(lists, (byte) 0x81);

        assertFails("nested more than", () -> CODEC.encode(deep, Nested.class));
        assertFails("the same codec", () -> CODEC.decode(lists, Nested.class));
    }

    @Test
    void theDeepestValueThatIsWrittenIsRead() {
        Chain value = null;
        for (int i = 0; i < Cbor.DEPTH_MAX; i++) {
            value = new Chain(value);
        }

        assertEquals(value, CODEC.decode(encode(Encoding.COMPLETE, value), Chain.class));
    }

    @Test
    void aValueThatAChangedTypeWouldAlterIsRefused() {
        Map.of("null is not a valid int", new Loose(null, List.of(), 0),
                "would drop duplicates", new Loose(0, List.of("a", "a"), 0),
                "0.1 does not fit", new Loose(0, List.of(), 0.1))
                .forEach((words, value) -> assertFails(words,
                        () -> CODEC.decode(encode(Encoding.COMPLETE, value), Strict.class)));
        assertFails("0.1 does not fit", () -> RecordCodec.decodeNew(() -> CODEC
                .decode(encode(Encoding.OLD_REPLY, new Loose(0, List.of(), 0.1)), Strict.class)));
    }

    @Test
    void aValueThatWouldBeReadAsAnotherIsNotWritten() {
        assertSurvives(Clash.OLD);
        assertFails("under one name", () -> CODEC.encode(Clash.NEW, Clash.class));
        assertFails("null is no long", () -> CODEC.encode(null, long.class));
        assertFails("a comparator cannot be stored", () -> CODEC
                .encode(new Sorted(new TreeSet<>(Comparator.reverseOrder())), Sorted.class));
    }

    @Test
    @SuppressWarnings("NullOptional")
    void theReplyToAnOldCallKeepsANullOptional() {
        final Nested nullOptional = new Nested(List.of(), Set.of(), Map.of(), null);
        assertEquals("a1646e657874f6",
                HexFormat.of().formatHex(encode(Encoding.OLD_REPLY, nullOptional)));
    }

    @Test
    @SuppressWarnings("NullOptional")
    void aProgramThatEncodesNullsItselfGetsTheOldBytesUnlessItAsksForExactOnes() throws Exception {
        final Nested nulls = new Nested(null, null, null, null);

        assertEquals("a0", HexFormat.of().formatHex(CODEC.encode(nulls, Nested.class)));
        assertEquals(nulls,
                CODEC.decode(Codec.exactRecords().encode(nulls, Nested.class), Nested.class));
    }

    @Test
    void damagedBytesAreDecodedOrRefusedInWords() {
        final SplittableRandom random = new SplittableRandom(42);
        final byte[] whole = encode(Encoding.COMPLETE, new Nested(List.of(new Line(1)), Set.of("a"),
                Map.of(new Line(2), List.of(3)), Optional.empty()));
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            final byte[] damaged = Arrays.copyOf(whole, whole.length - random.nextInt(2));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                CODEC.decode(damaged, Nested.class);
            } catch (final CodecException e) {
                refused++;
            }
        }
        assertTrue(refused > 1_000, refused + " were refused");
    }
}
