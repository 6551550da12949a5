package io.quorate.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a client verb prints. Standard output gets the answer: text for people, or with {@code
 * --json} one object when the verb ends. Standard error gets reasons, warnings and progress. A verb
 * gives both forms of its answer, and need not know which one is wanted.
 */
public final class CommandOutput {
    private static final long NOTE_WAIT_MS = 100;

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean isJson;
    private final Json answer = new Json();
    private final Map<String, List<Object>> lists = new HashMap<>();
    private volatile boolean isPartlyDone;       // lead starts its program on another thread

    public CommandOutput(final PrintWriter out, final PrintWriter err, final boolean isJson) {
        this.out = out;
        this.err = err;
        this.isJson = isJson;
    }

    /** Prints a line of the answer for people, at once. */
    public void print(final String text) {
        if (!isJson) {
            out.println(Printable.message(text));
            out.flush();
        }
    }

    /** Prints a table of the answer for people. */
    public void print(final Columns table) {
        if (!isJson) {
            table.print(out);
        }
    }

    /** Prints a stored value as the whole answer. */
    public void printValue(final byte[] value) {
        if (isJson) {
            return;
        }
        if (out instanceof StandardOutput binary) {
            binary.printValue(value);
        } else {
            out.println(new String(value, UTF_8));
        }
    }

    /** Sets a field of the JSON answer to stored bytes; see {@link Json#withBytes}. */
    public void setBytes(final String name, final byte[] bytes) {
        answer.withBytes(name, bytes);
    }

    /** Sets a field of the JSON answer; {@link Json} lists the allowed values. */
    public void set(final String name, final Object value) {
        answer.with(name, value);
    }

    /**
     * Appends to a list in the JSON answer. If the list may stay empty, set the field to an empty
     * list first.
     */
    public void add(final String name, final Object element) {
        if (isJson) {
            final List<Object> list = lists.computeIfAbsent(name, absent -> new ArrayList<>());
            list.add(element);
            answer.with(name, list);
        }
    }

    /** Prints one event of a running verb at once, in the chosen format. */
    public void event(final String text, final Json object) {
        out.println(isJson ? object : text);
        out.flush();
    }

    /** Whether writing to standard output has failed, as when the reader of its pipe has ended. */
    public boolean isBroken() {
        return out.checkError();
    }

    /** Prints a reason, a warning or progress. */
    public void note(final String words) {
        out.flush();
        err.println(Printable.message(words));
        err.flush();
    }

    /** As {@link #note}, for a thread that must go on even if nobody reads standard error. */
    public void noteWithoutBlocking(final String words) {
        final Thread printer = new Thread(() -> note(words), "quorate-note");
        printer.setDaemon(true);
        try {
            printer.start();
            printer.join(NOTE_WAIT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final OutOfMemoryError noThread) {
            // the caller's work matters more than the note
        }
    }

    /** Records that a step of the verb has taken effect, or may have, while others still follow. */
    public void markPartlyDone() {
        isPartlyDone = true;
    }

    /** Returns the verb's code for a failure. It never denies a step that has taken effect. */
    public CommandFailureCode codeOf(final Throwable thrown) {
        final CommandFailureCode ofLastStep = CommandFailureCode.of(thrown);
        return !isPartlyDone ? ofLastStep : switch (ofLastStep) {
            case NO_LEADER, NOT_LOCKED -> CommandFailureCode.IN_DOUBT;
            case BAD_INPUT, MISSING_RIGHT -> CommandFailureCode.FAILED;
            default -> ofLastStep;               // the others do not say that nothing was done
        };
    }

    /** Ends the output of a verb that has succeeded. */
    public void endAsDone() {
        end(new Json().with("ok", true));
    }

    /** Ends the output of a verb that has failed, keeping the fields set so far. */
    public void endAsFailed(final CommandFailureCode failure, final String message) {
        end(new Json().with("ok", false).with("error", failure).with("message", message));
    }

    private void end(final Json verdict) {
        if (isJson) {
            out.println(verdict.withAll(answer));
        }
        out.flush();
    }
}
