package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Owners that pause, die and lose their network, with clocks at different speeds, on members that
 * fail too, or lose history. {@code -Dseeds=N} sets how many seeds the long tests run.
 */
class LockSimulationTest {
    private static final int SEEDS_PER_HOLE = 200;

    private static void requireAllRules(final long first, final long last,
            final boolean losesHistory) {
        LongStream.rangeClosed(first, last).forEach(seed -> assertNull(
                new LockSimulation(seed, Hole.NONE, losesHistory).run(), "seed " + seed));
    }

    @Test
    void allRulesHold() {
        requireAllRules(1, 2, false);
    }

    @Test
    void allRulesHoldOverRecoveriesAndRestores() {
        requireAllRules(2, 2, true);
    }

    @Test
    @Tag("long")
    void allRulesHoldForManySeeds() {
        requireAllRules(3, Long.getLong("seeds", 200), false);
    }

    @Test
    @Tag("long")
    void allRulesHoldOverRecoveriesAndRestoresForManySeeds() {
        requireAllRules(1, Long.getLong("seeds", 200), true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aSeedDecidesTheWholeRun(final boolean losesHistory) {
        final LockSimulation first = new LockSimulation(1, Hole.NONE, losesHistory);
        final LockSimulation second = new LockSimulation(1, Hole.NONE, losesHistory);

        first.run();
        second.run();

        assertEquals(first.hash(), second.hash());
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPlantedHoleIsFoundByItsRule(final Hole hole) {
        final List<String> found = new ArrayList<>();
        for (long seed = hole.seed; seed < hole.seed + SEEDS_PER_HOLE; seed++) {
            found.add(String.valueOf(new LockSimulation(seed, hole, hole.needsLoss()).run()));
            if (found.getLast().startsWith(hole.rule)) {
                return;
            }
        }
        fail("no seed breaks '" + hole.rule + "': " + found);
    }
}
