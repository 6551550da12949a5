package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ValueChecksumTest {
    record Before(long balance, Set<String> tags, Map<String, Long> sums, List<String> steps) {
    }

    record After(List<String> steps, Map<String, Long> sums, Set<String> tags, long balance,
            long fee, Optional<String> note) {
    }

    record Opaque(long balance, Object anything) {
    }

    private static long of(final Record reply) {
        return ValueChecksum.of(reply, StoredType.of(reply.getClass()));
    }

    private static Before reply(final List<String> tags, final List<String> steps) {
        final Map<String, Long> sums = new LinkedHashMap<>();
        tags.forEach(tag -> sums.put(tag, (long) tag.length()));
        return new Before(7, new LinkedHashSet<>(tags), sums, steps);
    }

    @Test
    void theOrderCountsInAListButNotInASetOrAMap() {
        final long usual = of(reply(List.of("a", "bb"), List.of("x", "y")));

        assertEquals(usual, of(reply(List.of("bb", "a"), List.of("x", "y"))));
        assertNotEquals(usual, of(reply(List.of("a", "bb"), List.of("y", "x"))));
        assertNotEquals(usual, of(reply(List.of("a", "cc"), List.of("x", "y"))));
    }

    @Test
    void aNewFieldCountsOnlyWithAValueAndAlwaysChangesTheShape() {
        final long before = of(new Before(7, Set.of("a"), Map.of(), List.of()));

        assertEquals(before,
                of(new After(List.of(), Map.of(), Set.of("a"), 7, 0, Optional.empty())));
        assertNotEquals(before,
                of(new After(List.of(), Map.of(), Set.of("a"), 7, 1, Optional.empty())));
        assertNotEquals(TypeDigest.shapeOf(StoredType.of(Before.class)),
                TypeDigest.shapeOf(StoredType.of(After.class)));
    }

    @Test
    void aTypeOfAnotherCodecIsLeftOutButItsNeighboursCount() {
        assertEquals(of(new Opaque(1, new Object())), of(new Opaque(1, new Object())));
        assertNotEquals(of(new Opaque(1, "")), of(new Opaque(2, "")));
    }
}
