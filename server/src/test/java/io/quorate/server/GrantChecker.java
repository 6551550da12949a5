package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.locks.Condition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Checks that each lock has one holder at a time and that its tokens rise, also over a restore. */
final class GrantChecker {
    private record Grant(Condition condition, BooleanSupplier isTrusted) {}

    private final Map<String, Grant> latest = new HashMap<>();
    private long count;

    /** Checks a grant. Returns the condition of the holder before, if there was one. */
    synchronized Optional<Condition> onGrant(final Condition condition,
            final BooleanSupplier isTrusted) {
        if (!isTrusted.getAsBoolean()) {
            return Optional.empty();             // lost already, so a later one may have reported
        }
        count++;
        final Grant former = latest.put(condition.lock(), new Grant(condition, isTrusted));
        if (former == null) {
            return Optional.empty();
        }
        final String both = former.condition() + ", then " + condition;
        assertFalse(former.isTrusted().getAsBoolean(), "two holders: " + both);
        assertTrue(condition.token() > former.condition().token(), "tokens must rise: " + both);
        return Optional.of(former.condition());
    }

    synchronized long count() {
        return count;
    }
}
