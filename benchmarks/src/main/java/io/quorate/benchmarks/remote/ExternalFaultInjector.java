package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Runs a program that injects faults into members elsewhere. It reads one order from each line of
 * its standard input, and answers each with one line, in the same order:
 * <pre>
 *   faults                          done crash kill9 pause      those that it can do
 *   strike FAULT MEMBER AMOUNT      done │ failed WHY           AMOUNT: ns of slow-node and of
 *   mend FAULT MEMBER               done │ failed WHY           clock-step, share of lossy-link
 * </pre>
 * At the end of its input it makes good what is not, and ends. An order is given at once, and what
 * became of it is heard later. One thread.
 */
public final class ExternalFaultInjector implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 60;
    private static final String ENDED = "the injector has exited";

    private record Order(String words, CompletableFuture<String> answer) {
    }

    private final String command;
    private final Process process;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(task -> {
        final Thread thread = new Thread(task, "quorate-injector");
        thread.setDaemon(true);                          // a child of the program may hold its pipe
        return thread;
    });
    private final Deque<Order> open = new ArrayDeque<>();
    private final List<String> faults;

    /**
     * Starts the program, and asks which faults it knows.
     *
     * @param command a program, and what it is given, with spaces between
     * @throws BadInputException if it is no such program
     */
    public ExternalFaultInjector(final String command) {
        this.command = command;
        try {
            process = new ProcessBuilder(command.strip().split(" +"))
                    .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (final IOException e) {
            throw new BadInputException("the injector cannot be started: " + e.getMessage()
                    + "; name an executable program", e);
        }
        try {
            give("faults");
            faults = List.of(awaitAnswer().split(" "));
            faults.forEach(Fault::ofLabel);
        } catch (final IllegalStateException | IllegalArgumentException e) {
            close();
            throw new BadInputException(e.getMessage() + "; \"quorate scenario --help\" explains"
                    + " how an injector must reply", e);
        }
    }

    /** Whether the program can inject that fault. */
    public boolean can(final Fault fault) {
        return faults.contains(fault.label());
    }

    /** Tells the program to inject a fault into a member. */
    public void strike(final int member, final Fault fault, final FaultStrength by) {
        give("strike " + fault.label() + " " + member + " " + switch (fault) {
            case SLOW_NODE, CLOCK_STEP -> Long.toString(by.byNs());
            case LOSSY_LINK -> Double.toString(by.share());
            default -> "0";
        });
    }

    /** Tells the program to end a member's fault. */
    public void mend(final int member, final Fault fault) {
        give("mend " + fault.label() + " " + member);
    }

    private void give(final String words) {
        try {
            process.outputWriter(StandardCharsets.UTF_8).append(words).append('\n').flush();
        } catch (final IOException e) {
            throw failed(words, ENDED);
        }
        open.add(new Order(words, CompletableFuture.supplyAsync(this::readLine, reader)
                .completeOnTimeout("no answer within " + PATIENCE_SECONDS + " s", PATIENCE_SECONDS,
                        TimeUnit.SECONDS)));
    }

    private String readLine() {
        try {
            return Objects.requireNonNullElse(
                    process.inputReader(StandardCharsets.UTF_8).readLine(), ENDED);
        } catch (final IOException e) {
            return ENDED;
        }
    }

    /**
     * Reads the program's answers to pending commands.
     *
     * @throws IllegalStateException if one could not be carried out, or was not within a minute
     */
    public void turn() {
        while (!open.isEmpty() && open.peek().answer.isDone()) {
            awaitAnswer();
        }
    }

    /** Returns what follows {@code done} in the answer to the oldest order. */
    private String awaitAnswer() {
        final Order order = open.remove();
        final String answer = order.answer.join();
        if (answer.equals("done") || answer.startsWith("done ")) {
            return answer.substring("done".length()).strip();
        }
        throw failed(order.words, answer);
    }

    private IllegalStateException failed(final String words, final String why) {
        return new IllegalStateException(
                "the injector " + command + " did not carry out \"" + words + "\": " + why);
    }

    /** Waits up to a minute for the program to end all faults and exit. Idempotent. */
    @Override
    public void close() {
        CloseHelper.quietClose(process.getOutputStream());
        process.onExit().completeOnTimeout(process, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        process.toHandle().destroyForcibly();
        reader.shutdownNow();
    }

    @Override
    public String toString() {
        return command;
    }
}
