package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

/** A state machine around another one hides none of its optional interfaces. */
class ForwardingStateMachineTest {
    private static final class Batching implements StateMachine, BatchListener {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public void onBatchEnd(final long index) {
            // only its being there matters
        }
    }

    @Test
    void theOptionalInterfacesOfBothAreFound() {
        final Batching inner = new Batching();
        class Timed extends ForwardingStateMachine implements TimedStateMachine {
            Timed() {
                super(inner);
            }

            @Override
            public void onTime(final long timeMs) {
                // only its being there matters
            }
        }

        final Timed outer = new Timed();
        assertSame(inner, outer.ability(BatchListener.class));
        assertSame(outer, outer.ability(TimedStateMachine.class));
        assertNull(outer.ability(TimerStateMachine.class));
    }

    /** A new method of the interface needs to be passed on, even if it has a default. */
    @Test
    void everyMethodIsPassedOn() throws NoSuchMethodException {
        for (final Method method : StateMachine.class.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())) {
                assertEquals(ForwardingStateMachine.class, ForwardingStateMachine.class
                        .getMethod(method.getName(), method.getParameterTypes())
                        .getDeclaringClass(), method::toString);
            }
        }
    }

    @Test
    void everyStateMachineWithAnotherOneInItPassesOnTheQuestion() {
        final List<JavaClass> wrappers = new ClassFileImporter().importPackages("io.quorate")
                .stream().filter(type -> type.isAssignableTo(StateMachine.class))
                .filter(type -> type.getAllFields().stream().anyMatch(
                        field -> field.getRawType().isEquivalentTo(StateMachine.class)))
                .toList();
        assertTrue(wrappers.size() > 2, wrappers::toString);
        assertEquals(List.of(), wrappers.stream().filter(type -> Stream
                .concat(Stream.of(type), type.getAllRawSuperclasses().stream())
                .noneMatch(any -> any.tryGetMethod("ability", Class.class).isPresent())).toList());
    }
}
