package io.quorate.internal.node.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.node.time.StateMachineTimers.TimerTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerTableTest {
    private static final Comparator<Map.Entry<Long, Long>> BY_DEADLINE = Map.Entry
            .<Long, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey());

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void timersExpireInTheOrderOfTheirDeadlinesWhateverWasScheduledAndCancelled(final long seed) {
        final Random random = new Random(seed);
        final Map<Long, Long> model = new HashMap<>();
        TimerTable timers =
                new TimerTable(StateMachineTimers.KIND_BY_DATE, RecordKind.TIMER_BY_DATE);
        for (int i = 0; i < 20_000; i++) {
            final long id = random.nextLong(200) - 100;
            switch (random.nextInt(5)) {
                case 0, 1, 2 -> {
                    final long deadlineMs = random.nextInt(50);
                    timers.schedule(id, deadlineMs);
                    model.put(id, deadlineMs);
                }
                case 3 -> assertEquals(model.remove(id) != null, timers.cancel(id));
                default -> {
                    if (!model.isEmpty()) {
                        final var next = model.entrySet().stream().min(BY_DEADLINE).orElseThrow();
                        assertEquals(next.getValue(), timers.nextDeadlineMs());
                        assertEquals(next.getKey(), timers.removeNext());
                        model.remove(next.getKey());
                    }
                }
            }
            if (i % 1_000 == 0) {
                timers = restored(timers);
            }
            assertEquals(model.size(), timers.size());
        }
    }

    private static TimerTable restored(final TimerTable timers) {
        final TimerTable copy =
                new TimerTable(StateMachineTimers.KIND_BY_DATE, RecordKind.TIMER_BY_DATE);
        copy.schedule(1_000, 1);                             // is forgotten
        copy.clear();
        timers.putAll(copy::restore);
        return copy;
    }
}
