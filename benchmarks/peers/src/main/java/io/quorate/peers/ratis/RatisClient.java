package io.quorate.peers.ratis;

import io.quorate.peers.adapter.AnswerReorderBuffer;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;

/**
 * Sends commands through Ratis's own clients in turn, as asynchronous calls. They follow the leader
 * and repeat a call until it is answered. If they fall silent and another server leads, new clients
 * start there, and the unanswered commands are given up.
 */
final class RatisClient implements AutoCloseable {
    private static final TimeDuration RETRY = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);
    /** After so many silences, even a client that knows the leader counts as stuck. */
    private static final int SILENCES_MAX = 4;

    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final AnswerReorderBuffer order = new AnswerReorderBuffer();
    private final RatisSettings settings;
    private final IntSupplier leader;
    private final long silenceNs;
    private List<RaftClient> clients;
    private int unanswered;
    private long lastSent;
    private long heardNs;
    private boolean hasHeard;                            // a cold JVM's first answer takes long
    private volatile long lastGivenUp = -1;
    private volatile Throwable failure;

    /** {@code leader} returns the node that leads in the newest term, or -1. */
    RatisClient(final RatisSettings settings, final int first, final IntSupplier leader) {
        this.settings = settings;
        this.leader = leader;
        silenceNs = settings.silenceNs();
        connect(first);
    }

    private void connect(final int first) {
        clients = Stream.generate(() -> RaftClient.newBuilder()
                .setProperties(settings.properties(first)).setRaftGroup(settings.group())
                .setLeaderId(settings.peer(first).getId())
                .setRetryPolicy(RetryPolicies.retryForeverWithSleep(RETRY)).build())
                .limit(settings.clients()).toList();
    }

    /** Returns false where a client of Ratis would block, as too many are unanswered. */
    @SuppressWarnings("FutureReturnValueIgnored")       // the callback gets every outcome
    boolean send(final long number, final byte[] command) {
        if (unanswered == settings.outstanding()) {
            return false;
        }
        if (unanswered++ == 0) {
            heardNs = System.nanoTime();
        }
        lastSent = number;
        order.onSend(number);
        clients.get((int) (number % clients.size())).async()
                .send(Message.valueOf(UnsafeByteOperations.unsafeWrap(command)))
                .whenComplete((reply, error) -> {
                    if (error == null && reply.isSuccess()) {
                        inbox.put(number);
                    } else if (number > lastGivenUp) {
                        failure = error != null ? error : new IOException(reply.toString());
                    }
                });
        return true;
    }

    void poll(final LongConsumer onAnswer) {
        if (failure != null) {
            throw new IllegalStateException("a Ratis client has failed: " + failure, failure);
        }
        inbox.poll(number -> {
            if (number > lastGivenUp) {
                unanswered--;
                hasHeard = true;
                heardNs = System.nanoTime();
                order.onAnswer(number, onAnswer);
            }
        });
        final long silentNs = System.nanoTime() - heardNs;
        if (hasHeard && unanswered > 0 && silentNs > silenceNs) {
            final int newest = leader.getAsInt();
            if (newest >= 0 && (silentNs / SILENCES_MAX > silenceNs
                    || !settings.peer(newest).getId().equals(clients.get(0).getLeaderId()))) {
                replaceClients(newest);
            }
        }
    }

    /** Closes the old clients on another thread, because that waits 3 s for a silent server. */
    private void replaceClients(final int newLeader) {
        lastGivenUp = lastSent;
        unanswered = 0;
        order.onLoss();
        final List<RaftClient> old = clients;
        final Thread closer = new Thread(() -> CloseHelper.quietCloseAll(old), "ratis-client-end");
        closer.setDaemon(true);
        closer.start();
        connect(newLeader);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients);
    }
}
