package io.quorate.internal.sim.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.sim.settings.SeededRandom;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionsTest {
    private static final int NOBODY = 0;

    @Test
    void aPartitionHasAMemberOnEachSideAndAnySuchPartitionIsDrawn() {
        assertEquals(Set.of(0b010, 0b100), halves(2, NOBODY, 2));
        assertEquals(Set.of(0b0010, 0b0100, 0b0110, 0b1000, 0b1010, 0b1100), halves(3, NOBODY, 1));
    }

    @Test
    void aBridgeHasAMemberOnEachSide() {
        assertEquals(Set.of(0b0100, 0b1000), halves(3, 1, 1));
        assertEquals(Set.of(0b0010, 0b0100), halves(3, 3, 3));
    }

    @Test
    void aPartitionTakesOneDrawForEachMemberWhateverItComesTo() {
        final SeededRandom used = new SeededRandom(1);
        final SeededRandom counted = new SeededRandom(1);
        for (int i = 0; i < 100; i++) {
            Partitions.halfOf(3, NOBODY, 1, used);
            IntStream.range(0, 3).forEach(member -> counted.seed());
        }

        assertEquals(counted.seed(), used.seed());
    }

    private static Set<Integer> halves(final int members, final int but, final int victim) {
        final SeededRandom random = new SeededRandom(1);
        return IntStream.range(0, 200)
                .mapToObj(i -> Partitions.halfOf(members, but, victim, random))
                .collect(Collectors.toSet());
    }
}
