package io.quorate.detector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.detector.Detectors;
import io.quorate.internal.detector.FailureDetector;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CustomDetectorTest {
    private static final String NAME = ThreeHeartbeats.class.getName();

    /** Suspects after three heartbeats of silence. */
    public static final class ThreeHeartbeats implements CustomDetector {
        private long silenceNs;
        private long heardNs;

        @Override
        public void start(final long heartbeatNs, final long electionTimeoutNs, final long nowNs) {
            silenceNs = 3 * heartbeatNs;
            heardNs = nowNs;
        }

        @Override
        public void onHeard(final long nowNs) {
            heardNs = nowNs;
        }

        @Override
        public long deadlineNs() {
            return heardNs + silenceNs;
        }
    }

    private static FailureDetector detector(final String text) {
        return Detectors.detector(new Detection(DetectorSettings.ELECTION_TIMEOUT.named(text),
                ElectionSettings.RANDOM), 10, 100, 200, new SplittableRandom(1), 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "any(election-timeout, %s)"})
    void theClassDecidesWhenSilenceIsSuspicious(final String text) {
        final FailureDetector detector = detector(text.replace("%s", NAME));
        detector.onHeard(20);

        assertFalse(detector.isSuspicious(49));
        assertTrue(detector.isSuspicious(50));
        detector.restart(50);
        assertEquals(80, detector.deadlineNs());
    }

    @Test
    void aBrokenLinkIsSuspiciousWhateverTheClassSays() {
        final FailureDetector detector = detector(NAME);
        detector.onConnectionLost(1);

        assertTrue(detector.isSuspicious(1));
    }

    @Test
    void membersWaitForARandomTimeBeforeTheyStand() {
        assertFalse(DetectorSettings.ELECTION_TIMEOUT.named(NAME).isRandom());
    }

    @ParameterizedTest
    @CsvSource({"no.such.Detector, is not on the class path", "java.lang.String, must implement",
        "io.quorate.detector.CustomDetector, public constructor without parameters",
        "any(a.B+c.D), more than one class"})
    void aClassThatCannotServeIsRefusedWithTheReason(final String text, final String reason) {
        final String said = assertThrows(IllegalArgumentException.class,
                () -> Detectors.requireLoadable(DetectorSettings.ELECTION_TIMEOUT.named(text)))
                .getMessage();

        assertTrue(said.contains(reason), said);
    }
}
