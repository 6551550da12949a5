package io.quorate.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LinkRehearsalTest {
    @Test
    void everyLostConnectionIsNoticed() {
        assertEquals(20, LinkRehearsal.run(20));
    }
}
