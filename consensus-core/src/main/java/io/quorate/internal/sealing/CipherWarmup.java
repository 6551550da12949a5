package io.quorate.internal.sealing;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Seals and opens frames in the background until the cipher is compiled, once in a JVM. Only fully
 * compiled code uses the processor's instructions for AES and GCM; before that a long frame takes
 * fifty times as long. The JIT counts calls and not bytes, so long frames alone get there late.
 *
 * <p>The JDK takes other paths for frames above 64 KiB, 600 KiB and 1 MiB. The first frame on each
 * path makes the JVM discard compiled code, so the warm-up goes on until all of them are fast.
 */
final class CipherWarmup {
    /** A frame of that many bytes takes its sender a noticeable time while the cipher is slow. */
    static final int LONG_FRAME = 8 << 10;

    private static final int ROUNDS_MAX = 100;           // a JVM may never compile it
    private static final int FRAMES_PER_ROUND = 1_000;
    private static final int LENGTH_MIN = 100;           // newer JDKs have another path from 512 on
    private static final int LONGEST_FRAME = 1_100 << 10;
    private static final int[] TIMED = {LONG_FRAME, 80 << 10, LONGEST_FRAME, LONG_FRAME};
    private static final long COMPILED_NS_PER_BYTE = 3;  // to seal and open, at most
    private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();

    private final FrameCipher sender = new FrameCipher(0, new byte[NoiseHandshake.KEY_LENGTH]);
    private final FrameCipher receiver = new FrameCipher(0, new byte[NoiseHandshake.KEY_LENGTH]);
    private final FrameCipher.Buffers sealing = new FrameCipher.Buffers();
    private final FrameCipher.Buffers opening = new FrameCipher.Buffers();
    private final UnsafeBuffer zeros = new UnsafeBuffer(new byte[LONGEST_FRAME]);

    private CipherWarmup() throws GeneralSecurityException {
    }

    /** Starts the cipher's warm-up in the background, once per JVM. Any thread may call it. */
    static void begin() {
        if (!HAS_BEGUN.get() && !HAS_BEGUN.getAndSet(true) && hasOptimizingCompiler()) {
            HandshakeThreads.daemon(CipherWarmup::run, "quorate-cipher-rehearsal").start();
        }
    }

    /** False with {@code -XX:TieredStopAtLevel=1}, which HotSpot reports in these words. */
    private static boolean hasOptimizingCompiler() {
        return !System.getProperty("java.vm.info", "").contains("emulated-client");
    }

    private static void run() {
        try {
            final CipherWarmup rehearsal = new CipherWarmup();
            for (int round = 0; round < ROUNDS_MAX && !rehearsal.isCompiled(); round++) {
                for (int i = 0; i < FRAMES_PER_ROUND; i++) {
                    rehearsal.sealAndOpen(LENGTH_MIN + i);
                }
            }
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks " + FrameCipher.TRANSFORMATION, e);
        }
    }

    /** Whether the JIT has compiled the cipher, judging by the time that long frames take. */
    private boolean isCompiled() {
        return Arrays.stream(TIMED).allMatch(this::isFast);
    }

    private boolean isFast(final int length) {
        final long startNs = System.nanoTime();
        sealAndOpen(length);
        return System.nanoTime() - startNs < COMPILED_NS_PER_BYTE * length;
    }

    private void sealAndOpen(final int length) {
        final int sealed = sender.seal(zeros, Long.BYTES, zeros, 0, length, sealing);
        receiver.open(sealing.output, 0, sealed, opening);
    }
}
