package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.LogLines;
import io.quorate.port.SnapshotView;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A mistake in a type is named at the start, and never leaves a snapshot that does not open. */
class TypeMistakesTest {
    record Pair<A>(A first) {
    }

    enum Clash { OLD, @StoredAs("OLD") NEW }

    sealed interface Part {
    }

    record Inner(List<ZonedDateTime> dates, Inner next) implements Part {
    }

    record Twice(int a, @StoredAs("a") int b) {
    }

    record Wrong(Part part, Clash clash, TreeSet<Twice> sorted) implements Command<Object> {
    }

    @StoredAs("")
    record Nameless() implements Query<Long> {
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Right(int[] numbers, TreeMap<String, LocalDateTime> dates) implements Command<Void> {
    }

    record Pending(Pair<String> pair) {
    }

    record Roles(List<String> roles, Pair<Long> unused) {
        Roles {
            if (roles.isEmpty()) {
                throw new IllegalArgumentException("one role at least");
            }
        }
    }

    private static final class Machine extends TypedStateMachine {
        Machine() {
            super(Codec.records());
        }
    }

    private final Machine machine = new Machine();

    @Test
    void eachMistakeIsAWarningThatNamesItsField() {
        try (LogLines log = LogLines.of("io.quorate.typed")) {
            machine.onCommand(Right.class, right -> null);
            machine.onCommand(Wrong.class, wrong -> null);
            machine.onQuery(Nameless.class, nameless -> 0L);
            machine.onSnapshot(Pending.class, () -> null, state -> {});
            machine.onSnapshot(Long.class, () -> null, state -> {});

            assertLinesMatch(List.of(".*Wrong.*Inner.dates: .*ZonedDateTime; use OffsetDateTime.*",
                    ".*Wrong.clash: .*under one name.*", ".*Wrong.sorted: .*two fields as a.*",
                    ".*Wrong.sorted: .*implement Comparable", ".*without a reply.*lang.Object.*",
                    "onQuery.*1 to 255 bytes.*", "onSnapshot.*Pending.pair: .*Pair<.*",
                    ".*replaces an earlier call.*"), log.lines());
        }
    }

    @Test
    void aSnapshotOpensOrIsNotTaken() {
        final Roles state = new Roles(new ArrayList<>(List.of("admin")), null);
        final List<Roles> restored = new ArrayList<>();
        machine.onSnapshot(Roles.class, () -> state, restored::add);

        try (SnapshotView view = machine.snapshot()) {
            machine.beginRestore();
            assertTrue(view.write(machine::restore, 1 << 16));
        }
        assertEquals(List.of(state), restored);

        state.roles().clear();
        assertThrows(CodecException.class, machine::snapshot);
    }
}
