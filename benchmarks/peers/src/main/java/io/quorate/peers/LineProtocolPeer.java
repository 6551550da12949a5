package io.quorate.peers;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.ProcessCpuTime;
import io.quorate.peers.adapter.AnswerReorderBuffer;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * A system outside the JVM. A program of the user's runs its nodes and its client, and gets orders
 * as lines of text. benchmarks/peers/examples describes them.
 */
final class LineProtocolPeer implements PeerCluster {
    private static final long END_SECONDS = 30;
    private static final String END = "the end of its output";

    private final Process process;
    private final BufferedWriter orders;
    private final Path log;
    private final BlockingQueue<String> replies = new ArrayBlockingQueue<>(16);
    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final AnswerReorderBuffer order = new AnswerReorderBuffer();
    private volatile int leader = -1;
    private volatile NumberFormatException misspoken;
    private boolean hasUnsent;

    /** Starts the program, and waits for its first leader. */
    LineProtocolPeer(final List<String> command, final PeerSetup config) {
        log = config.directory().resolve("program.log");
        try {
            Files.createDirectories(config.directory());
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        } catch (final IOException e) {
            throw new IllegalStateException("cannot start " + String.join(" ", command) + ": "
                    + e.getMessage(), e);
        }
        orders = new BufferedWriter(new OutputStreamWriter(
                new ProgramInput(process, Duration.ofSeconds(END_SECONDS)), StandardCharsets.UTF_8),
                1 << 16);
        final Thread reader = new Thread(this::read, "line-peer");
        reader.setDaemon(true);
        reader.start();
        try {
            startNodes(config);
        } catch (final IllegalStateException e) {
            ProgramInput.kill(process);
            throw e;
        }
    }

    private void startNodes(final PeerSetup config) {
        ask("start " + NODES + " " + config.directory() + " " + config.durability().label() + " "
                + config.heartbeatMs() + " " + config.electionTimeoutMs(), "ok");
        ConditionWaiter.await("a leader", () -> leader() >= 0);
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                final int blank = line.indexOf(' ');
                final String word = blank < 0 ? line : line.substring(0, blank);
                switch (word) {
                    case "done" -> inbox.put(Long.parseLong(line.substring(blank + 1)));
                    case "leader" -> leader = Integer.parseInt(line.substring(blank + 1));
                    default -> replies.put(line);
                }
            }
            replies.put(END);                            // nobody waits for a program that ended
        } catch (final NumberFormatException e) {
            misspoken = e;
            replies.add("a line with a missing or invalid number: " + e.getMessage());
        } catch (final IOException e) {
            return;                                      // the program has ended
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a line to the program, and returns its reply without the prefix {@code word}. */
    private String ask(final String line, final String word) {
        write(line);
        flush();
        try {
            final String reply = replies.poll(ConditionWaiter.SECONDS, TimeUnit.SECONDS);
            if (reply == null || !reply.startsWith(word)) {
                throw new IllegalStateException(describe(line, word, reply)
                        + "; the program's last lines: " + ChildProcess.lastLines(log));
            }
            return reply.substring(word.length()).strip();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for '" + word + "'", e);
        }
    }

    /** Says what came instead of the reply {@code word}; {@code reply} is null after a timeout. */
    static String describe(final String line, final String word, final String reply) {
        if (reply == null) {
            return "the program did not answer '" + line + "' with '" + word + "' within "
                    + ConditionWaiter.SECONDS + " s (check that it flushes its output)";
        }
        return reply.equals(END) ? "the program closed its output before it answered '" + line + "'"
                : "'" + line + "' was answered with '" + reply + "', not with '" + word + "'";
    }

    private void write(final String line) {
        try {
            orders.write(line);
            orders.write('\n');
            hasUnsent = true;
        } catch (final IOException e) {
            throw ended(e);
        }
    }

    private void flush() {
        if (hasUnsent) {
            hasUnsent = false;
            try {
                orders.flush();
            } catch (final IOException e) {
                throw ended(e);
            }
        }
    }

    private void requireUnderstood() {
        if (misspoken != null) {
            throw new IllegalStateException("the program must write one number after 'done' and"
                    + " 'leader': " + misspoken.getMessage(), misspoken);
        }
    }

    private IllegalStateException ended(final IOException reason) {
        return new IllegalStateException("the program has ended (" + reason.getMessage() + "): "
                + ChildProcess.lastLines(log), reason);
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        if (leader < 0) {
            return false;
        }
        final byte[] bytes = new byte[length];
        command.getBytes(offset, bytes);
        final long number = command.getLong(offset);
        order.onSend(number);
        write("command " + number + " " + Base64.getEncoder().encodeToString(bytes));
        return true;
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        requireUnderstood();
        flush();
        inbox.poll(number -> order.onAnswer(number, onAnswer));
    }

    @Override
    public int leader() {
        requireUnderstood();
        return leader;
    }

    @Override
    public void kill(final int node) {
        order.onLoss();
        ask("kill " + node, "ok");
        leader = leader == node ? -1 : leader;
    }

    @Override
    public void restart(final int node) {
        ask("restart " + node, "ok");
    }

    @Override
    public long applied() {
        return Long.parseLong(ask("applied", "applied"));
    }

    @Override
    public long outsideCpuNs() {
        return processes().mapToLong(ProcessCpuTime::cpuNs).sum();
    }

    @Override
    public long outsideCompilerNs() {
        return processes().mapToLong(ProcessCpuTime::compilerNsOf).sum();
    }

    private Stream<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }

    @Override
    public boolean isOfThisJvm() {
        return false;
    }

    /** Closes the program's input, so that it ends its nodes; kills it if it does not end. */
    @Override
    public void close() {
        final List<ProcessHandle> nodes = process.descendants().toList();
        try (orders) {
            flush();
        } catch (final IOException | IllegalStateException e) {
            // it has ended already
        }
        try {
            if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        nodes.forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * The standard input of a user's program. A write to a pipe has no deadline, so a thread kills
     * the program if it stops reading.
     */
    static final class ProgramInput extends FilterOutputStream {
        private final Process process;
        private final Duration timeout;
        private final AtomicLong steps = new AtomicLong();   // odd during a write
        private volatile boolean wasStuck;

        /** The program is killed when a write has taken once to twice the {@code timeout}. */
        ProgramInput(final Process process, final Duration timeout) {
            super(process.getOutputStream());
            this.process = process;
            this.timeout = timeout;
            final Thread watcher = new Thread(this::watch, "program-input");
            watcher.setDaemon(true);
            watcher.start();
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int length)
                throws IOException {
            steps.incrementAndGet();
            try {
                out.write(bytes, offset, length);
                out.flush();
            } catch (final IOException e) {
                throw wasStuck ? new IOException("it read no input for " + timeout.toSeconds()
                        + " s, and was killed", e) : e;
            } finally {
                steps.incrementAndGet();
            }
        }

        private void watch() {
            long seen = 0;
            try {
                while (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    if (seen % 2 == 1 && steps.get() == seen) {
                        wasStuck = true;
                        kill(process);
                    }
                    seen = steps.get();
                }
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** Kills a program and all that it has started. */
        static void kill(final Process program) {
            final List<ProcessHandle> started = program.descendants().toList();
            program.toHandle().destroyForcibly();            // the Process would wait for the write
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
