package io.quorate.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.studies.PaperReproductions.PublishedClaim;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PaperReproductionsTest {
    private static final int ELECTIONS = 1000;

    private final List<PaperReproductions.Row> rows = new ArrayList<>();
    private final PaperReproductions papers = new PaperReproductions(ELECTIONS, rows::add);

    private static void assertAllHold(final List<PublishedClaim> claims) {
        assertFalse(claims.isEmpty());
        assertEquals(List.of(), claims.stream().filter(claim -> !claim.holds()).toList());
    }

    @Test
    @Tag("long")
    void electionsScaleWithTheTimeoutAsInFigure16OfTheRaftPaper() {
        assertAllHold(papers.raft16b());
    }

    @Test
    @Tag("long")
    void splitVotesGrowWithTheLatencyAsInTheThesis() {
        assertAllHold(papers.thesisSplit());
    }

    @Test
    @Tag("long")
    void oneMoreFailureCostsWhatItCostsInTheThesis() {
        assertAllHold(papers.thesisWan());
        assertEquals(2, rows.size());
        assertEquals(ELECTIONS, rows.get(0).found().n());
    }

    @Test
    void aClaimThatIsFarOffDoesNotHold() {
        assertTrue(PublishedClaim.near("", 100, 119, 0.2).holds());
        assertFalse(PublishedClaim.near("", 100, 121, 0.2).holds());
        assertFalse(PublishedClaim.within("", 10, 4, 5).holds());
    }
}
