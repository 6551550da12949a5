package io.quorate.node.local;

import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import io.quorate.node.replies.ReplyChannel;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

/**
 * The submitters of this process, and the way to their replies. Each has a number; the
 * token of a command contains the number and the slot of the command.
 */
public final class LocalSubmitters implements ReplyChannel {
    private static final int MAX_SUBMITTERS = 1 << 16;
    private static final int PART_OF_HEAP = 4;

    private final IngressConfig config;
    private final long unreadBytes;
    private final LocalReplyBatch batch = new LocalReplyBatch();
    private volatile Submitter[] submitters = {};
    private volatile boolean isStopped;
    private Runnable waker;

    public LocalSubmitters(final IngressConfig config) {
        this(config, Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    }

    /** @param unreadBytes how many bytes of long replies one submitter may leave unread */
    public LocalSubmitters(final IngressConfig config, final long unreadBytes) {
        this.unreadBytes = unreadBytes;
        this.config = config;
    }

    /**
     * Sets what each submitter runs after it has submitted. Call it before the first one is
     * created.
     */
    public synchronized void wakeBy(final Runnable next) {
        waker = next;
    }

    /** Wakes the node's thread; null if that is not needed. */
    public synchronized Runnable waker() {
        return waker;
    }

    /** The type of a submitter's records in the ring. Types begin at 1. */
    public static int typeOf(final int number) {
        return number + 1;
    }

    /** The token of a command; never 0. */
    public static long token(final int type, final long slot) {
        return (long) type << 32 | slot;
    }

    /** Any thread: creates a submitter, with the number of a closed one if possible. */
    public synchronized Submitter open(final ManyToOneRingBuffer commands, final int window) {
        final int number = freeNumber();
        final Submitter submitter = new Submitter(number, this, commands, config, window,
                new LongReplies(unreadBytes));
        final Submitter[] next = Arrays.copyOf(submitters, Math.max(submitters.length, number + 1));
        next[number] = submitter;
        submitters = next;
        return submitter;
    }

    private int freeNumber() {
        for (int number = 0; number < submitters.length; number++) {
            if (isFree(submitters[number])) {
                return number;
            }
        }
        if (submitters.length == MAX_SUBMITTERS) {
            throw new IllegalStateException("a node serves " + MAX_SUBMITTERS
                    + " submitters at a time; close those that are no longer used");
        }
        return submitters.length;
    }

    /** Whether a submitter is closed and has received all its replies. */
    private static boolean isFree(final Submitter submitter) {
        if (!submitter.isClosed()) {
            return false;
        }
        int polled;
        do {
            polled = submitter.poll(answer -> {}, Integer.MAX_VALUE);
        } while (polled > 0);
        return submitter.unanswered() == 0;
    }

    @Override
    public void charge(final long token, final int bytes) {
        submitters[number(token)].charge((int) token, bytes);
    }

    private static int number(final long token) {
        return (int) (token >> 32) - 1;
    }

    @Override
    public int answer(final long token, final Outcome outcome, final int leaderId, final long index,
            final DirectBuffer reply, final int replyLength) {
        final Submitter submitter = submitters[number(token)];
        batch.add(submitter, (int) token, outcome, leaderId, index, reply, replyLength);
        return submitter.discharge((int) token);
    }

    @Override
    public void flush() {
        batch.flush();
    }

    /**
     * Sends the last replies. After that each submitter treats its unanswered commands as
     * indeterminate.
     */
    public void stop() {
        flush();
        isStopped = true;
    }

    public boolean isStopped() {
        return isStopped;
    }
}
