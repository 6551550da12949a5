package io.quorate.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LossyLinksTest {
    private final LossyLinks links = new LossyLinks(3);

    @Test
    void aMemberThatCannotSendStillReceives() {
        links.loseOf(1, 1, 0);

        assertTrue(links.isLost(1, 2));
        assertFalse(links.isLost(2, 1));
        assertFalse(links.isLost(2, 3));
        assertEquals(1, links.lost());
    }

    @Test
    void aMemberStaysCutOffWhenThePartitionOfAnotherEnds() {
        links.loseOf(1, 1, 1);
        links.loseOf(2, 1, 1);
        links.loseOf(1, 0, 0);

        assertTrue(links.isCut(1, 2) && links.isCut(2, 1));
        assertFalse(links.isCut(1, 3) || links.isCut(3, 1));
    }
}
