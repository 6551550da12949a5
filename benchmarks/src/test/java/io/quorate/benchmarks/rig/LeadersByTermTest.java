package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.rig.MemberEventLog.LeadersByTerm;
import org.junit.jupiter.api.Test;

class LeadersByTermTest {
    private final LeadersByTerm leaders = new LeadersByTerm();

    @Test
    void aMemberMayLeadInManyTermsAndSayItTwice() {
        leaders.note(1, 2);
        leaders.note(1, 2);
        leaders.note(3, 2);
        leaders.note(4, 1);
    }

    @Test
    void twoLeadersInOneTermAreAViolation() {
        leaders.note(1, 2);

        assertEquals("members 2 and 3 both led in term 1",
                assertThrows(SafetyViolation.class, () -> leaders.note(1, 3)).getMessage());
    }
}
