package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Holds the figures of docs/embed/typed-commands.md. */
class TypedCostTest {
    private static final int COMMANDS = 2_000;

    record Take(String worker) implements Command<Long> {
    }

    private static final class Machine extends TypedStateMachine {
        Machine() {
            super(Codec.records());
            onCommand(Take.class, take -> index());
        }
    }

    private final byte[] command = TypedClient.bytesOf(new Take("worker-1"), Codec.records());

    @Test
    void aSmallCommandHas28Bytes() {
        assertEquals(28, command.length);
    }

    @Test
    void aSmallCommandAllocatesAboutOneKibOnAMember() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Machine machine = new Machine();
        final UnsafeBuffer log = new UnsafeBuffer(command);
        final ExpandableArrayBuffer reply = new ExpandableArrayBuffer();
        long before = 0;
        for (int index = -COMMANDS; index < COMMANDS; index++) {     // the first half warms up
            before = index == 0 ? threads.getCurrentThreadAllocatedBytes() : before;
            machine.apply(index, log, 0, command.length, reply);
        }

        final long each = (threads.getCurrentThreadAllocatedBytes() - before) / COMMANDS;

        assertTrue(each < 1_500, each + " bytes");
    }
}
