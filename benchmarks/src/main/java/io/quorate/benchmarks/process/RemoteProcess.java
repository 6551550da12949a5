package io.quorate.benchmarks.process;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/**
 * A process on an {@link SshHost}. Its end is reported to this JVM, so asking whether it lives
 * costs nothing. If the connection is lost, it counts as ended, and {@link #exitValue} throws the
 * reason. Ending it does not wait for the host.
 */
final class RemoteProcess extends Process implements Signaller {
    private final AgentConnection agent;
    private final long pid;
    private final CompletableFuture<Integer> exit;
    private final InputStream output = new Output();
    private final OutputStream input = new BufferedOutputStream(new Input());
    private final RemoteProcessHandle handle;

    /** Starts the program; without a log its input and output are piped. */
    RemoteProcess(final AgentConnection agent, final List<String> program,
            final Map<String, String> variables, final Path log) {
        final long started = agent.call(() -> AgentProcesses.start(program, variables, log));
        this.agent = agent;
        pid = started;
        exit = agent.submit(() -> AgentProcesses.awaitExit(started));
        handle = new RemoteProcessHandle(this, agent);
    }

    private CompletableFuture<byte[]> send(final String signal) {
        return agent.request(AgentFrame.SIGNAL, ByteBuffer.allocate(Long.BYTES + signal.length())
                .putLong(pid).put(signal.getBytes(StandardCharsets.US_ASCII)).array());
    }

    @Override
    public boolean signal(final String signal) {
        return AgentConnection.await(send(signal)).length > 0;
    }

    @Override
    public void release() {
        // the agent closes its guard when the process ends
    }

    @Override
    public void destroy() {
        var _ = send("TERM");
    }

    @Override
    public Process destroyForcibly() {
        var _ = send("KILL");
        return this;
    }

    @Override
    public boolean supportsNormalTermination() {
        return true;
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public boolean isAlive() {
        return !exit.isDone();
    }

    @Override
    public CompletableFuture<Process> onExit() {
        return exit.handleAsync((code, loss) -> this);   // not on the thread that reads replies
    }

    @Override
    public int waitFor() throws InterruptedException {
        final CountDownLatch ended = new CountDownLatch(1);
        var _ = onExit().thenRun(ended::countDown);
        ended.await();
        return exitValue();
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("process " + pid + " has not ended");
        }
        return AgentConnection.await(exit);
    }

    @Override
    public ProcessHandle toHandle() {
        return handle;
    }

    @Override
    public OutputStream getOutputStream() {
        return input;
    }

    @Override
    public InputStream getInputStream() {
        return output;
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public String toString() {
        return Long.toString(pid);
    }

    private final class Output extends InputStream {
        private ByteArrayInputStream received = new ByteArrayInputStream(new byte[0]);

        private ByteArrayInputStream filled() {
            final long id = pid;
            if (received.available() == 0) {
                received = new ByteArrayInputStream(agent.call(() -> AgentProcesses.read(id)));
            }
            return received;
        }

        @Override
        public int read() {
            return filled().read();
        }

        @Override
        public int read(final byte[] into, final int offset, final int length) {
            return length == 0 ? 0 : filled().read(into, offset, length);
        }
    }

    /** Waits only for the write before, because a write may be the order that begins a fault. */
    private final class Input extends OutputStream {
        private CompletableFuture<Boolean> written = CompletableFuture.completedFuture(true);

        private boolean send(final byte[] bytes) {
            final long id = pid;
            if (!isAlive() || !written.join()) {
                return false;
            }
            written = agent.submit(() -> AgentProcesses.write(id, bytes))
                    .exceptionally(loss -> false);
            return true;
        }

        @Override
        public void write(final int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(final byte[] from, final int offset, final int length)
                throws IOException {
            if (!send(Arrays.copyOfRange(from, offset, offset + length))) {
                throw new IOException("process " + pid + " no longer accepts input");
            }
        }

        @Override
        public void close() {
            send(null);
        }
    }
}
