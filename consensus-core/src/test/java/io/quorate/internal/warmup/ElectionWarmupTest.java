package io.quorate.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ElectionWarmupTest {
    @Test
    void eachLostLeaderIsFollowedByOneOfTheNextTermThatCommitsACommand() {
        assertEquals(1 + ElectionWarmup.ELECTIONS, ElectionWarmup.run(ElectionWarmup.ELECTIONS));
    }
}
