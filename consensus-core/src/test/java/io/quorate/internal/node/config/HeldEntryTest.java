package io.quorate.internal.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.node.ConfigException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeldEntryTest {
    @ParameterizedTest
    @ValueSource(strings = {"1", "1204+timers", "0/7", "9999/99999999999999",
        "9999/99999999999999+timers"})
    void anItemKeepsItsShardIndexAndTimers(final String text) {
        assertEquals(text, HeldEntry.unpack(HeldEntry.parseAll(text).get(0)).toString());
    }

    @Test
    void aPlainItemIsItsIndex() {
        assertEquals(List.of(1204L, 1311L), HeldEntry.parseAll("1204, 1311"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "1204,", "+timers", "1204+", "1204 timers", "3/", "-1"})
    void anythingElseIsRefused(final String text) {
        assertThrows(IllegalArgumentException.class, () -> HeldEntry.parseAll(text));
    }

    @Test
    void aShardGetsOnlyItsOwnItems() {
        assertEquals(HeldEntry.parseAll("5+timers,7"),
                HeldEntry.ofShard(HeldEntry.parseAll("3/5 + timers,0/6,3/7"), 3));
    }

    @Test
    void anItemNamesAShardIfAndOnlyIfTheMemberHasShards() {
        assertEquals("hold-entries = 5+timers does not name a shard; write the shard and the entry,"
                + " such as 3/5+timers", assertThrows(ConfigException.class,
                        () -> HeldEntry.ofShard(HeldEntry.parseAll("5+timers"), 3)).getMessage());
        assertEquals("hold-entries = 3/5+timers names a shard, but this member has no shards; write"
                + " only 5+timers", assertThrows(ConfigException.class,
                        () -> HeldEntry.requireNoShard(HeldEntry.parseAll("3/5+timers")))
                        .getMessage());
    }
}
