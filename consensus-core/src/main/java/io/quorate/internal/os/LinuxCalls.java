package io.quorate.internal.os;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.nio.channels.Channel;
import java.util.Objects;

/**
 * Calls functions of Linux's C library, with their arguments and results. It needs 64-bit Linux and
 * {@code --enable-native-access}.
 *
 * <p>A pointer or an {@code int} is passed as a {@code long}, which is the same on 64-bit hosts.
 * System calls that the JVM itself never makes are left out where a {@link SeccompCallCheck} might
 * kill the process for them; their methods then return -1, as after any other failure.
 */
public final class LinuxCalls {
    private static final String MODULE =
            Objects.requireNonNullElse(LinuxCalls.class.getModule().getName(), "ALL-UNNAMED");
    private static final long CLOSE_RANGE = 436;         // its system call, on every architecture
    private static final long CLOSE_RANGE_UNSHARE = 2;
    private static final long MSG_DONTWAIT = 0x40;
    private static final long MSG_NOSIGNAL = 0x4000;
    private static final int REHEARSALS = 200;           // a JVM generates code for the 127th call

    private final MethodHandle accept;
    private final MethodHandle close;
    private final MethodHandle poll;
    private final MethodHandle read;
    private final MethodHandle recv;
    private final MethodHandle send;
    private final MethodHandle setpriority;
    private final MethodHandle setsockopt;
    private final MethodHandle syscall;
    private final boolean mayCloseRange = SeccompCallCheck.allows("close_range");
    private final boolean maySetPriority = SeccompCallCheck.allows("setpriority");

    /**
     * Finds the functions.
     *
     * @throws UnsupportedOperationException if host or JVM lack what is needed, or forbid it
     */
    public LinuxCalls() {
        require(OperatingSystem.LINUX.isCurrent() && ADDRESS.byteSize() == Long.BYTES,
                "it needs 64-bit Linux");
        require(LinuxCalls.class.getModule().isNativeAccessEnabled(),
                "it needs --enable-native-access=" + MODULE);
        accept = find("accept");
        close = find("close");
        poll = find("poll");
        read = find("read");
        recv = find("recv");
        send = find("send");
        setpriority = find("setpriority");
        setsockopt = find("setsockopt");
        syscall = find("syscall");
    }

    /**
     * Calls each native function with invalid arguments, so that later, real calls load no class.
     * These calls fail and change nothing.
     */
    public void rehearse() {
        for (int i = 0; i < REHEARSALS; i++) {
            accept(-1);
            close(-1);
            poll(0, 0, 0);
            read(-1, 0, 0);
            receive(-1, 0, 0);
            send(-1, 0, 0);
            setSocketOption(-1, 0, 0, 0, 0);
            closeRange(1, 0);
        }
    }

    /** The file descriptor of a channel. */
    public static int descriptorOf(final Channel channel) throws ReflectiveOperationException {
        final Method getter = Class.forName("sun.nio.ch.SelChImpl").getMethod("getFDVal");
        require(getter.trySetAccessible(), "it needs --add-opens=java.base/sun.nio.ch=" + MODULE);
        return (int) getter.invoke(channel);
    }

    public int accept(final int listener) {
        return call(accept, listener, 0, 0, 0);
    }

    public int close(final int descriptor) {
        return call(close, descriptor, 0, 0, 0);
    }

    public int poll(final long descriptors, final int count, final int timeoutMs) {
        return call(poll, descriptors, count, timeoutMs, 0);
    }

    public int read(final int descriptor, final long address, final int length) {
        return call(read, descriptor, address, length, 0);
    }

    /** Reads from a socket into native memory at {@code address}, without blocking. */
    public int receive(final int socket, final long address, final int length) {
        return call(recv, socket, address, length, MSG_DONTWAIT);
    }

    /** Writes to a socket from native memory at {@code address}, without blocking. */
    public int send(final int socket, final long address, final int length) {
        return call(send, socket, address, length, MSG_DONTWAIT | MSG_NOSIGNAL);
    }

    public int setSocketOption(final int socket, final int level, final int option,
            final long address, final int length) {
        return call(setsockopt, socket, level, option, address, length);
    }

    /**
     * Sets a thread's nice value: the higher the value, the lower its priority.
     *
     * @param thread its id; 0 for the calling thread
     */
    public int setNice(final int thread, final int nice) {
        return maySetPriority ? call(setpriority, 0, thread, nice, 0) : -1;
    }

    /** Closes the calling thread's descriptors from the first to the last, those included. */
    public int closeRange(final int first, final int last) {
        return mayCloseRange ? call(syscall, CLOSE_RANGE, first, last, 0) : -1;
    }

    /**
     * Gives the calling thread a private copy of the descriptor table, with only the descriptors
     * below {@code first}. Other threads keep theirs. If it fails, nothing is closed.
     */
    public int unshareBelow(final int first) {
        return mayCloseRange ? call(syscall, CLOSE_RANGE, first, -1, CLOSE_RANGE_UNSHARE) : -1;
    }

    /** All functions get five numbers, because C ignores arguments beyond a function's own. */
    @SuppressWarnings("restricted")                      // the constructor has checked the access
    private static MethodHandle find(final String name) {
        final Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().find(name).orElseThrow(
                        () -> new UnsupportedOperationException("the C library has no " + name)),
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
                        JAVA_LONG));
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new UnsupportedOperationException(otherwise);
        }
    }

    private static int call(final MethodHandle function, final long a, final long b, final long c,
            final long d) {
        return call(function, a, b, c, d, 0);
    }

    private static int call(final MethodHandle function, final long a, final long b, final long c,
            final long d, final long last) {
        try {
            return (int) function.invokeExact(a, b, c, d, last);
        } catch (final Throwable e) {
            throw new IllegalStateException("a call to the C library failed", e);
        }
    }
}
