package io.quorate.benchmarks.process;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntToLongFunction;

/**
 * The JVM that acts for an {@link SshHost} on that host. It takes requests from its standard input,
 * and opens no port for them. It ends all its processes and exits if that input ends or falls
 * silent, or if the command's own agent has gone.
 */
final class HostAgent {
    /** The agent's first line; frames follow it. */
    static final String READY = "ready";
    static final long PING_NS = TimeUnit.SECONDS.toNanos(2);
    /** After this silence both sides give up. A connection that drops tells neither of them. */
    static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(40);

    private static final Map<Integer, Watched> WATCHED = new ConcurrentHashMap<>();
    private static final AtomicInteger WATCHES = new AtomicInteger();

    private final DataOutputStream out = new DataOutputStream(
            new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
    private final Executor tasks = Executors.newCachedThreadPool();
    private volatile long heardNs = System.nanoTime();

    private record Watched(int count, IntToLongFunction counters) {
        /** Reads backwards, as members publish forwards: no counter is older than a later one. */
        byte[] values() {
            final ByteBuffer values = ByteBuffer.allocate(count * Long.BYTES);
            for (int i = count - 1; i >= 0; i--) {
                values.putLong(i * Long.BYTES, counters.applyAsLong(i));
            }
            return values.array();
        }
    }

    private HostAgent() {
    }

    /** Serves requests; takes the directory of copies, which goes with the command's own agent. */
    public static void main(final String[] arguments) {
        System.setOut(System.err);
        final HostAgent agent = new HostAgent();
        SshProcess.inBackground(() -> agent.exitIfDeserted(Path.of(arguments[0])));
        try {
            AgentProcesses.cleanUpAfter(ProcessHandle.current().pid());
            agent.serve(new DataInputStream(System.in));
        } catch (final IOException inputHasEnded) {
            exit();
        }
    }

    private void exitIfDeserted(final Path copies) {
        while (System.nanoTime() - heardNs < SILENCE_NS && Files.exists(copies)) {
            LockSupport.parkNanos(PING_NS);
        }
        System.err.println("the quorate command has exited or stopped responding");
        exit();
    }

    private static void exit() {
        AgentProcesses.endAll();
        System.exit(0);
    }

    private void serve(final DataInputStream in) throws IOException {
        out.write(("\n" + SshLogin.MARK + READY + "\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
        while (true) {
            final AgentFrame request = AgentFrame.read(in);
            heardNs = System.nanoTime();
            final ByteBuffer body = ByteBuffer.wrap(request.body);
            switch (request.kind) {
                case AgentFrame.CALL -> tasks.execute(() -> reply(request,
                        () -> AgentFrame.serialized(AgentFrame.task(request.body).run())));
                case AgentFrame.SIGNAL -> reply(request, () -> signal(body));
                case AgentFrame.READ -> reply(request, () -> WATCHED.get(body.getInt()).values());
                default -> reply(request, () -> new byte[0]);
            }
        }
    }

    private static byte[] signal(final ByteBuffer order) {
        final long pid = order.getLong();
        final String signal = StandardCharsets.US_ASCII.decode(order).toString();
        return new byte[AgentProcesses.signal(pid, signal) ? 1 : 0];
    }

    private void reply(final AgentFrame request, final Callable<byte[]> work) {
        try {
            answer(request, work).write(out);
        } catch (final IOException outputHasEnded) {
            exit();
        }
    }

    private static AgentFrame answer(final AgentFrame request, final Callable<byte[]> work) {
        try {
            return new AgentFrame(request.id, AgentFrame.REPLY, work.call());
        } catch (final Exception | Error e) {            // or the caller would wait for ever
            return new AgentFrame(request.id, AgentFrame.FAILURE,
                    (e + (e.getCause() == null ? "" : ", because of " + e.getCause()))
                            .getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Keeps counters for {@link AgentFrame#READ}, and returns their number; null for null. */
    static Integer watch(final int count, final IntToLongFunction counters) {
        if (counters == null) {
            return null;
        }
        final int number = WATCHES.incrementAndGet();
        WATCHED.put(number, new Watched(count, counters));
        return number;
    }
}
