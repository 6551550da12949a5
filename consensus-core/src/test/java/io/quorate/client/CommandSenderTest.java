package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Correlation ids stay unambiguous however long a session lasts and however often it resends. */
class CommandSenderTest {
    @ParameterizedTest
    @ValueSource(longs = {1, (1L << 31) - 1, 1L << 31, (1L << 32) - 1, 1L << 32, 1L << 45})
    void theCorrelationIdTellsTheCommandAndItsRound(final long number) {
        for (long away = 0; away < 5; away++) {
            final long correlation = CommandSender.correlation(number, number + away);
            assertFalse(SessionlessCalls.ownsCorrelation(correlation));
            assertFalse(CommandSender.isOfSession(correlation));
            assertEquals(number + away, CommandSender.seq(correlation, number));
            assertEquals(number, CommandSender.round(correlation, number + away));
            assertTrue(CommandSender.isOfSession(CommandSender.ofSession(number)));
            assertFalse(SessionlessCalls.ownsCorrelation(CommandSender.ofSession(number)));
        }
    }
}
