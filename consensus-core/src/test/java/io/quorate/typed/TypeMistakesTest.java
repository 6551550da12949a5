package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.SnapshotView;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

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

    record Wrong(Part part) implements Command<Void> {
    }

    record Clashing(Clash clash) implements Command<Object> {
    }

    record Untyped() implements Command<Object> {
    }

    record Unsortable(TreeSet<Roles> sorted) {
    }

    @StoredAs("")
    record Nameless() implements Query<Long> {
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Right(int[] numbers, TreeMap<String, LocalDateTime> dates) implements Command<Void> {
    }

    record Pending(Pair<String> pair) {
    }

    record Roles(List<String> roles) {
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

    private static void assertRefused(final String pattern, final Executable registration) {
        assertLinesMatch(List.of(pattern),
                List.of(assertThrows(RuntimeException.class, registration).getMessage()));
    }

    @Test
    void eachMistakeIsRefusedWithItsField() {
        assertRefused(".*Wrong.*Inner.dates: .*ZonedDateTime; use OffsetDateTime.*",
                () -> machine.onCommand(Wrong.class, _ -> null));
        assertRefused(".*Clashing.clash: .*under one name.*",
                () -> machine.onCommand(Clashing.class, _ -> null));
        assertRefused(".*its reply.*lang.Object.*",
                () -> machine.onCommand(Untyped.class, _ -> null));
        assertRefused(".*1 to 255 bytes.*", () -> machine.onQuery(Nameless.class, _ -> 0L));
        assertRefused(".*two fields as a.*", () -> saves(Twice.class));
        assertRefused(".*Unsortable.sorted: .*implement Comparable", () -> saves(Unsortable.class));
        assertRefused("onSnapshot.*Pending.pair: .*Pair<.*", () -> saves(Pending.class));
        machine.onCommand(Right.class, _ -> null);
        saves(Long.class);
        assertRefused(".*an earlier call.*", () -> saves(Long.class));
    }

    private <S> void saves(final Class<S> type) {
        machine.onSnapshot(type, () -> null, _ -> {});
    }

    @Test
    void aSnapshotOpensOrIsNotTaken() {
        final Roles state = new Roles(new ArrayList<>(List.of("admin")));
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
