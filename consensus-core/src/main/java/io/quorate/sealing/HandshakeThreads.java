package io.quorate.sealing;

import java.security.GeneralSecurityException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The threads that compute the handshakes of this JVM. Handshakes between members have one of their
 * own, so they never wait behind clients. A connection has one task at a time, which bounds the
 * queues. A thread ends when it is not needed.
 */
final class HandshakeThreads {
    static final Executor OF_MEMBERS = oneThread("quorate-handshakes-members");
    static final Executor OF_CLIENTS = oneThread("quorate-handshakes-clients");

    private static final long IDLE_SECONDS = 10;
    private static final int REHEARSALS = 20_000;
    private static final int REHEARSED_LENGTH_MAX = 300;
    private static final AtomicBoolean IS_REHEARSED = new AtomicBoolean();

    private HandshakeThreads() {
    }

    private static Executor oneThread(final String name) {
        return new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), task -> daemon(task, name));
    }

    private static Thread daemon(final Runnable task, final String name) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Seals and opens short frames in the background, once in a JVM. Only compiled code uses the
     * processor's instructions for AES and GCM, and the JIT counts calls, not bytes: a member that
     * starts with long frames would take a long time to get there.
     */
    static void rehearse() {
        if (!IS_REHEARSED.getAndSet(true)) {
            daemon(HandshakeThreads::sealAndOpen, "quorate-cipher-rehearsal").start();
        }
    }

    private static void sealAndOpen() {
        try {
            final FrameCipher sender = new FrameCipher(0, new byte[NoiseHandshake.KEY_LENGTH]);
            final FrameCipher receiver = new FrameCipher(0, new byte[NoiseHandshake.KEY_LENGTH]);
            final FrameCipher.Buffers sealing = new FrameCipher.Buffers();
            final FrameCipher.Buffers opening = new FrameCipher.Buffers();
            final UnsafeBuffer zeros = new UnsafeBuffer(new byte[REHEARSED_LENGTH_MAX]);
            for (int i = 0; i < REHEARSALS; i++) {
                final int length = sender.seal(zeros, Long.BYTES, zeros, 0,
                        i % REHEARSED_LENGTH_MAX, sealing);
                receiver.open(sealing.output, 0, length, opening);
            }
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks " + FrameCipher.TRANSFORMATION, e);
        }
    }
}
