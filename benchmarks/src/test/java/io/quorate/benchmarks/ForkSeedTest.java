package io.quorate.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForkSeedTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    @Test
    void noTwoForksOfNeighbouringRunsShareADraw() {
        final Set<Long> draws = new HashSet<>();
        for (long run = 0; run < 50; run++) {
            for (int fork = 1; fork <= 50; fork++) {
                new SplittableRandom(ForkSeed.of(run, fork)).longs(20).forEach(draws::add);
            }
        }

        assertEquals(50 * 50 * 20, draws.size());
    }

    @Test
    void theSeedsOfNeighbouringForksDifferInHalfTheirBits() {
        assertEquals(32, IntStream.rangeClosed(1, 1000)
                .map(fork -> Long.bitCount(ForkSeed.of(42, fork) ^ ForkSeed.of(42, fork + 1)))
                .average().orElseThrow(), 0.5);
    }

    @Test
    void aForkKeepsItsNumberAndStillDependsOnTheSeedOfItsRun() {
        assertEquals(ForkSeed.ofThisFork(42), ForkSeed.ofThisFork(42));
        assertNotEquals(ForkSeed.ofThisFork(42), ForkSeed.ofThisFork(43));
    }

    @Test
    void aForkThatWasGivenItsNumberPrintsNothing() {
        assertEquals(7, ForkSeed.number("7", out));
        assertEquals("", printed.toString(UTF_8));
    }

    @Test
    void aForkWithoutANumberDrawsOneAndSaysHowToRepeatIt() {
        final int drawn = ForkSeed.number(null, out);

        assertTrue(printed.toString(UTF_8).contains("-Dquorate.fork=" + drawn + " repeats"));
        assertEquals(drawn, ForkSeed.number(Integer.toString(drawn), out));
        assertTrue(IntStream.range(0, 5).anyMatch(i -> ForkSeed.number(null, out) != drawn));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "first", "99999999999"})
    void aNumberThatNoForkHasIsRefused(final String text) {
        assertEquals("-Dquorate.fork must be a whole number from 1 to 999999999, not '" + text
                + "'",
                assertThrows(IllegalArgumentException.class, () -> ForkSeed.number(text, out))
                        .getMessage());
    }
}
