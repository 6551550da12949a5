package io.quorate.internal.locks.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.locks.protocol.WatchedKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The tree against a plain search of all feeds. */
class ChangeFeedTrieTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private WatchedKeys anyKeys() {
        final StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(6), 0, 3).forEach(i -> text.append("aäö".charAt(i)));
        return new WatchedKeys(text.toString(), random.nextBoolean());
    }

    @Test
    void itFindsTheFeedsThatCoverAKeyWhileFeedsComeAndGo() {
        final ChangeFeedTrie trie = new ChangeFeedTrie();
        final List<WatchedKeys> watched = new ArrayList<>();
        for (int step = 0; step < 5_000; step++) {
            final WatchedKeys keys = anyKeys();
            if (watched.size() > random.nextInt(30)) {
                trie.set(watched.remove(random.nextInt(watched.size())), null);
            } else if (!watched.contains(keys)) {
                watched.add(keys);
                trie.set(keys, new KeyChangeFeed(keys, 1, 1));
            }
            final WatchedKeys key = anyKeys();
            final List<KeyChangeFeed> found = new ArrayList<>();

            trie.collect(new UnsafeBuffer(key.bytes()), 0, key.bytes().length, found);

            assertEquals(watched.stream().filter(at -> at.isPrefix()
                    ? key.text().startsWith(at.text()) : key.text().equals(at.text()))
                    .map(WatchedKeys::encode).sorted().toList(),
                    found.stream().map(feed -> feed.keys.encode()).toList());
        }
    }
}
