package io.quorate.internal.aeron.sockets;

import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.os.OperatingSystem;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.nio.channels.DatagramChannel;

/**
 * Turns on Linux's UDP segmentation offload (since 4.18) and receive offload (since 5.0) for a
 * socket. With them, one system call sends or receives up to 64 datagrams, and they pass the
 * kernel's network stack as one. The wire carries ordinary datagrams.
 *
 * <p>The JDK has no name for these socket options, so they are set through its package
 * {@code sun.nio.ch}. If the JVM keeps that package closed, a warning names the flag once.
 *
 * <p>If the kernel, the device or the route refuses joined datagrams, single ones are sent, and
 * offload is tried again after 10 seconds.
 */
final class UdpOffload {
    private static final int SOL_UDP = 17;
    private static final int UDP_SEGMENT = 103;
    private static final int UDP_GRO = 104;
    private static final Calls CALLS = findCalls();      // null if options cannot be set

    private record Calls(Method descriptor, Method set, Method get) {
    }

    private UdpOffload() {
    }

    private static Calls findCalls() {
        if (!OperatingSystem.LINUX.isCurrent()) {
            return null;
        }
        try {
            final Class<?> net = Class.forName("sun.nio.ch.Net");
            return new Calls(open(Class.forName("sun.nio.ch.SelChImpl"), "getFD"),
                    open(net, "setIntOption0", FileDescriptor.class, boolean.class, int.class,
                            int.class, int.class, boolean.class),
                    open(net, "getIntOption0", FileDescriptor.class, boolean.class, int.class,
                            int.class));
        } catch (final InaccessibleObjectException closed) {
            final Module own = UdpOffload.class.getModule();
            AeronErrors.warn("each UDP datagram needs a separate system call; for about twice"
                    + " the throughput with long commands, start java with"
                    + " --add-opens=java.base/sun.nio.ch="
                    + (own.isNamed() ? own.getName() : "ALL-UNNAMED"));
            return null;
        } catch (final ReflectiveOperationException unknownJdk) {
            return null;
        }
    }

    private static Method open(final Class<?> type, final String name,
            final Class<?>... parameters) throws NoSuchMethodException {
        final Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    /** Lets one read of the socket return several datagrams of a sender, one after the other. */
    static void coalesceReceived(final DatagramChannel socket) {
        try {
            set(socket, UDP_GRO, 1);
        } catch (final IOException refused) {
            return;                                      // each read returns one datagram
        }
    }

    /**
     * Makes the kernel cut what is written to the socket into datagrams of {@code length} bytes, of
     * which the last may be shorter. A length of 0 turns that off.
     *
     * @throws IOException if the JVM or the kernel cannot do that
     */
    static void segmentAt(final DatagramChannel socket, final int length) throws IOException {
        set(socket, UDP_SEGMENT, length);
    }

    /** Sets an option and reads it back, because some sandboxes ignore those they do not know. */
    private static void set(final DatagramChannel socket, final int option, final int value)
            throws IOException {
        if (CALLS == null) {
            throw new IOException("this JVM cannot set UDP option " + option);
        }
        try {
            final Object descriptor = CALLS.descriptor().invoke(socket);
            CALLS.set().invoke(null, descriptor, false, SOL_UDP, option, value, false);
            if (option == UDP_SEGMENT && !CALLS.get()
                    .invoke(null, descriptor, false, SOL_UDP, option).equals(value)) {
                throw new IOException("the kernel ignores UDP option " + option);
            }
        } catch (final ReflectiveOperationException refused) {
            throw new IOException("the kernel refuses UDP option " + option, refused);
        }
    }
}
