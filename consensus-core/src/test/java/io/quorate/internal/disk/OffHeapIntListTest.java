package io.quorate.internal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffHeapIntListTest {
    private static final int MANY = 1 << 20;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_000, OffHeapIntList.CHUNK, OffHeapIntList.CHUNK + 1, MANY})
    void addedValuesAreFoundWhateverSizeWasExpected(final int expected) {
        final OffHeapIntList list = new OffHeapIntList(expected);
        for (int i = 0; i < 3 * OffHeapIntList.CHUNK; i++) {
            list.add(2 * i);
        }
        list.truncateTo(OffHeapIntList.CHUNK + 5);
        list.add(-1);

        assertEquals(OffHeapIntList.CHUNK + 6, list.size());
        assertEquals(-1, list.get(OffHeapIntList.CHUNK + 5));
        list.truncateTo(OffHeapIntList.CHUNK + 5);
        for (int i = 0; i < list.size(); i++) {
            assertEquals(2 * i, list.get(i));
        }
        assertEquals(OffHeapIntList.CHUNK, list.floor(0, 2 * OffHeapIntList.CHUNK + 1));
        list.free();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 63, 64, OffHeapIntList.CHUNK - 1, OffHeapIntList.CHUNK,
        2 * OffHeapIntList.CHUNK + 1})
    void aValueIsAddedCountTimes(final int count) {
        final OffHeapIntList list = new OffHeapIntList(0);
        list.add(1);
        list.add(2, count);
        list.add(3);

        assertEquals(count + 2, list.size());
        assertEquals(1, list.get(0));
        for (int i = 1; i <= count; i++) {
            assertEquals(2, list.get(i));
        }
        assertEquals(3, list.get(count + 1));
        list.free();
    }

    /** More would stop a node's thread for so long that its leader could lose its leadership. */
    @ParameterizedTest
    @ValueSource(ints = {0, MANY})
    void aLongListGrowsByNoMoreThanAChunk(final int expected) {
        final OffHeapIntList list = new OffHeapIntList(expected);
        for (int i = 0; i < MANY; i++) {
            list.add(i);
        }
        final long before = outsideTheHeap();

        list.add(MANY);

        final long added = outsideTheHeap() - before;
        assertTrue(added <= (OffHeapIntList.CHUNK << 2) + 4096, added + " bytes for one int");
        list.free();
    }

    private static long outsideTheHeap() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }
}
