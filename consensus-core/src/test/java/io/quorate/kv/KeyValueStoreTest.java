package io.quorate.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValue.Status;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyValueStoreTest {
    private static final long UPGRADE = 10;

    private final KeyValueStore store = new KeyValueStore();
    private final KeyValueStore copy = new KeyValueStore();
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[1 << 20]);
    private final SplittableRandom random = new SplittableRandom(1);
    private long index = UPGRADE + 1;

    KeyValueStoreTest() {
        store.onUpgrade(UPGRADE);
        copy.onUpgrade(UPGRADE);
    }

    @AfterEach
    void close() {
        store.close();
        copy.close();
    }

    private byte[] apply(final StateMachine machine, final byte[] command) {
        return Arrays.copyOf(reply.byteArray(),
                machine.apply(index, new UnsafeBuffer(command), 0, command.length, reply));
    }

    private Status status(final byte[] command) {
        return KeyValue.status(apply(store, command));
    }

    private byte[] query(final StateMachine machine, final byte[] query) {
        return Arrays.copyOf(reply.byteArray(),
                machine.query(new UnsafeBuffer(query), 0, query.length, reply));
    }

    private String text(final int lengthMax) {
        return Integer.toString(random.nextInt(10)).repeat(random.nextInt(lengthMax + 1));
    }

    private List<String> list(final StateMachine machine, final String prefix) {
        final List<String> keys = new ArrayList<>();
        KeyPage page;
        do {
            page = KeyPage.of(query(machine, KeyValue.list(prefix.getBytes(UTF_8),
                    (keys.isEmpty() ? "" : keys.getLast()).getBytes(UTF_8))));
            assertTrue(page.keys().size() <= 1_000);
            page.keys().forEach(key -> keys.add(new String(key, UTF_8)));
        } while (page.hasMore());
        return keys;
    }

    private Map<String, String> content(final StateMachine machine) {
        final Map<String, String> content = new TreeMap<>();
        list(machine, "").forEach(key ->
                content.put(key, KeyValue.text(query(machine, KeyValue.get(key)))));
        return content;
    }

    private static void restore(final StateMachine from, final StateMachine to) {
        to.beginRestore();
        try (SnapshotView view = from.snapshot()) {
            assertTrue(view.write(to::restore, Integer.MAX_VALUE));
        }
    }

    @Test
    void aReplyWithoutAStatusIsSaidToComeFromAnotherStateMachine() {
        for (final byte[] foreign : new byte[][] {{}, {-61, 0}, {6, 0}}) {
            assertTrue(assertThrows(IllegalStateException.class, () -> KeyValue.status(foreign))
                    .getMessage().contains("another state machine"));
        }
    }

    @Test
    void keysAndValuesMayBeAsLongAsACommand() {
        final String key = "k".repeat(500_000);
        final String value = "v".repeat(500_001);
        assertEquals(Status.OK, status(KeyValue.put(key, value)));
        assertEquals(Status.MISMATCH, status(KeyValue.cas(key, value.substring(1) + "w", "")));
        assertEquals(Map.of(key, value), content(store));
        assertEquals(Status.OK, status(KeyValue.cas(key, value, "")));
        assertEquals(Map.of(key, ""), content(store));
    }

    @Test
    void beforeTheUpgradeEachCommandIsAnsweredAsTheOldStoreAnswersIt() {
        index = UPGRADE - 1;
        final KeyValueMachine old = new KeyValueMachine();
        for (int i = 0; i < 20_000; i++) {
            final String key = text(3);
            final byte[] command = switch (random.nextInt(6)) {
                case 0 -> KeyValue.get(key);
                case 1 -> KeyValue.delete(key);
                case 2 -> KeyValue.cas(key, random.nextBoolean() ? null : text(2), text(250));
                case 3 -> KeyValue.list(key.getBytes(UTF_8), new byte[0]);
                default -> KeyValue.put(key, text(random.nextBoolean() ? 2 : 250));
            };
            if (random.nextInt(10) == 0) {
                command[random.nextInt(KeyValue.HEAD_LENGTH)] = (byte) random.nextInt();
            }
            assertArrayEquals(apply(old, command), apply(store, command), "command " + i);
        }
        restore(old, copy);
        assertEquals(content(store), content(copy));
        restore(store, old);
        content(store).forEach((key, value) ->
                assertEquals(value, KeyValue.text(query(old, KeyValue.get(key)))));
    }

    @Test
    void theOldLimitsEndWithTheUpgradeAndHoldInEachReplayBeforeIt() {
        index = UPGRADE - 1;
        assertEquals(Status.FULL, status(KeyValue.put("k", "v".repeat(244))));
        for (int key = 0; key < KeyValueStore.OLD_KEYS_MAX; key++) {
            assertEquals(Status.OK, status(KeyValue.put("key" + key, "")));
        }
        assertEquals(Status.FULL, status(KeyValue.put("one more", "")));
        assertEquals(Status.OK, status(KeyValue.put("key1", "again")));

        index = UPGRADE + 1;
        assertEquals(Status.OK, status(KeyValue.put("one more", "v".repeat(300))));
        assertEquals(KeyValueStore.OLD_KEYS_MAX + 1, store.items());
    }

    @Test
    void keysWithAPrefixAreListedInOrderOverSeveralPages() {
        final List<String> expected = new ArrayList<>(List.of("b"));
        for (int i = 10_000; i < 12_500; i++) {
            expected.add("b" + i);
        }
        expected.add("b\u00e9");
        List.of("a", "az", "c").forEach(key -> status(KeyValue.put(key, "")));
        for (int i = expected.size() - 1; i >= 0; i--) {
            status(KeyValue.put(expected.get(i), ""));
        }
        assertEquals(expected, list(store, "b"));
        assertEquals(List.of(), list(store, "bb"));
        reply.wrap(new byte[20]);
        assertEquals(expected, list(store, "b"));
        reply.wrap(new byte[6]);
        assertEquals(Status.TOO_LONG,
                KeyValue.status(query(store, KeyValue.list(new byte[0], new byte[0]))));
    }

    @Test
    void aSnapshotHasTheStateOfItsBeginningWhateverChangesMeanwhile() {
        final Map<String, String> expected = new TreeMap<>();
        for (int round = 0; round < 20; round++) {
            change(expected, 300);
            final Map<String, String> before = new TreeMap<>(expected);
            final long usedBefore = store.usedBytes();
            copy.beginRestore();
            try (SnapshotView view = store.snapshot()) {
                while (!view.write(copy::restore, 2_000)) {
                    change(expected, 5);
                }
            }
            assertEquals(before, content(copy));
            assertEquals(usedBefore, copy.usedBytes());
            assertEquals(expected, content(store));
        }
    }

    private void change(final Map<String, String> expected, final int times) {
        for (int i = 0; i < times; i++) {
            final String key = "key" + random.nextInt(400);
            if (random.nextInt(4) == 0) {
                expected.remove(key);
                status(KeyValue.delete(key));
            } else {
                expected.put(key, text(600));
                status(KeyValue.put(key, expected.get(key)));
            }
        }
    }

    @Test
    void memoryIsTakenAsTheStoreGrowsAndServesValuesOfOtherLengthsOnceItIsFree() {
        assertEquals(0, store.allocatedBytes());
        for (final int length : new int[] {100, 60_000, 1_000, 7}) {
            final byte[] value = new byte[length];
            for (int key = 0; store.usedBytes() < 2 << 20; key++) {
                final byte[] put = KeyValue.put(("key" + key).getBytes(UTF_8), value);
                final long expected =
                        store.usedBytes() + store.addedBytes(new UnsafeBuffer(put), 0, put.length);
                status(put);
                assertEquals(expected, store.usedBytes());
            }
            final SnapshotView abandoned = store.snapshot();
            list(store, "").forEach(key -> status(KeyValue.delete(key)));
            abandoned.close();
            assertEquals(0, store.usedBytes());
        }
        assertTrue(store.allocatedBytes() < 5 << 19, store.allocatedBytes() + " bytes");
    }

    @Test
    void overwritingAndReadingAllocateNothing() {
        final var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        final UnsafeBuffer put = new UnsafeBuffer(KeyValue.put("key", "v".repeat(300)));
        final UnsafeBuffer get = new UnsafeBuffer(KeyValue.get("key"));
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 10_000; i++) {
                store.addedBytes(put, 0, put.capacity());
                store.apply(index, put, 0, put.capacity(), reply);
                store.query(get, 0, get.capacity(), reply);
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertTrue(least < 1_000, least + " bytes");
    }
}
