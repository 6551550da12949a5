package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.raft.RaftConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class MemberTest {
    @Test
    void eachStartOfEachMemberHasASeedOfItsOwn() {
        assertEquals(9, Set.copyOf(seedsOfThreeStarts(42)).size());
    }

    @Test
    void theSeedOfTheRigDecidesThoseOfAllStarts() {
        assertEquals(seedsOfThreeStarts(42), seedsOfThreeStarts(42));
        assertTrue(Collections.disjoint(seedsOfThreeStarts(42), seedsOfThreeStarts(43)));
    }

    private static List<Long> seedsOfThreeStarts(final long seed) {
        final List<Long> seeds = new ArrayList<>();
        try (ClusterRig rig = ClusterRig.launch(Rigs.config().withSeed(seed), new RigCustomizer() {
            @Override
            public RaftConfig config(final RaftConfig usual) {
                seeds.add(usual.seed());
                return usual;
            }
        })) {
            for (int restart = 0; restart < 2; restart++) {
                rig.stopAll();
                rig.startAll();
            }
        }
        return seeds;
    }
}
