package io.quorate.check;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class VerdictTest {
    @Test
    void itCannotBeChanged() {
        final Verdict verdict =
                new Verdict(Verdict.Result.LINEARIZABLE, 0, 0, null, new ArrayList<>());

        assertThrows(UnsupportedOperationException.class, () -> verdict.excerpt().clear());
    }
}
