package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.internal.ports.CommandValidator;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client of the last release begins in format 1, and goes on in the one that it is told. */
class OldClientTest {
    record Echo(int number) implements Command<Echo> {
    }

    private static final class Echoes extends TypedStateMachine {
        Echoes() {
            super(Codec.records());
            onCommand(Echo.class, echo -> echo);
        }
    }

    private final Echoes machine = new Echoes();
    private final RequestFormat call = OldCalls.of(new Echo(7), Codec.records());
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[1024]);

    /** Until the upgrade, a leader of the last release would refuse format 2. */
    @ParameterizedTest
    @CsvSource({"4, 1", "5, 1", "6, 2", "7, 2"})
    void itsCheckIsAnsweredWithTheFormatInEffect(final int version, final int format) {
        machine.ability(CommandValidator.class).onStart(() -> version, true);
        final byte[] check = call.check();

        final int length = machine.query(new UnsafeBuffer(check), 0, check.length, reply);

        final ResponseFormat.Check answer =
                ResponseFormat.Check.read(Arrays.copyOf(reply.byteArray(), length));
        assertNull(answer.error());
        assertEquals(format, answer.format());
    }

    @Test
    void itsCommandIsAnsweredInFormat1() throws Exception {
        final byte[] command = call.bytes();

        final int length = machine.apply(1, new UnsafeBuffer(command), 0, command.length, reply);

        final byte[] value =
                ResponseFormat.valueOf(Arrays.copyOf(reply.byteArray(), length), Codec.records());
        assertFalse(Cbor.isTagged(value));
        assertEquals(new Echo(7), Codec.records().decode(value, Echo.class));
    }
}
