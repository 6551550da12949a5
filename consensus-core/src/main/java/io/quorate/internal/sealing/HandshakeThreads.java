package io.quorate.internal.sealing;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that compute the handshakes of this JVM. Handshakes between members have one of their
 * own, so they never wait behind clients. A connection has one task at a time, which bounds the
 * queues. A thread ends when it is not needed.
 */
final class HandshakeThreads {
    static final Executor OF_MEMBERS = oneThread("quorate-handshakes-members");
    static final Executor OF_CLIENTS = oneThread("quorate-handshakes-clients");

    private static final long IDLE_SECONDS = 10;

    private HandshakeThreads() {
    }

    private static Executor oneThread(final String name) {
        return new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), task -> daemon(task, name));
    }

    static Thread daemon(final Runnable task, final String name) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
