package io.quorate.internal.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdaptiveIdleStrategyTest {
    /** A lull is told as the number of sleeps it lasted, after all polls that were allowed. */
    @ParameterizedTest(name = "after {0}: {1} polls")
    @CsvSource(textBlock = """
            '',                0
            1,                 1
            1 1 1,             7
            1 1 1 1 1 1 1,     8
            1 1 1 0 0,         7
            1 1 1 2,           3
            1 1 1 2 9 1,       3
            1 1 1 2 9 9,       0
            """)
    void pollsAreEarnedByShortLullsAndLostByLongOnes(final String lulls, final int polls) {
        final AdaptiveIdleStrategy idle = new AdaptiveIdleStrategy();

        for (final String lull : lulls.isEmpty() ? new String[0] : lulls.split(" ")) {
            final int sleeps = Integer.parseInt(lull);
            for (int i = idle.pollsAllowed() + sleeps; i > 0; i--) {
                idle.idle(0);
            }
            idle.idle(1);
        }

        assertEquals(polls, idle.pollsAllowed());
    }
}
