package io.quorate.internal.sealing;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Seals or opens the frames of one direction of a connection, with AES-256-GCM. Each frame has a
 * number, which is its nonce. Sealing spends a number whether or not the frame is sent. A receiver
 * takes only numbers above the last that it has opened, so no frame counts twice. For one thread.
 */
final class FrameCipher {
    static final String TRANSFORMATION = "AES/GCM/NoPadding";
    static final int NONCE_LENGTH = 12;
    /** The result of {@link #open} for a frame that is damaged, forged or repeated. */
    static final int REJECTED = -1;

    private static final int TEXT = SealedFrameHeader.LENGTH + Long.BYTES;

    private final int keyId;
    private final SecretKeySpec key;
    private final Cipher cipher = Cipher.getInstance(TRANSFORMATION);
    private final UnsafeBuffer nonce = new UnsafeBuffer(new byte[NONCE_LENGTH]);
    private long nextNumber;

    /**
     * The arrays that the JDK's cipher works on; it would copy direct buffers in pieces. They are
     * wrapped by the same class as Aeron's frames and the log, so parsers see only one type.
     */
    static final class Buffers {
        final UnsafeBuffer input = new UnsafeBuffer(new byte[0]);
        final UnsafeBuffer output = new UnsafeBuffer(new byte[0]);
    }

    FrameCipher(final int keyId, final byte[] key) throws GeneralSecurityException {
        this.keyId = keyId;
        this.key = new SecretKeySpec(key, "AES");
        init(Cipher.DECRYPT_MODE, 0);            // finds the provider, off the duty cycle
    }

    int keyId() {
        return keyId;
    }

    /**
     * Encrypts a head and a body as one frame into the output of {@code buffers}; returns the
     * frame's length.
     */
    int seal(final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int offset, final int length, final Buffers buffers) {
        final long number = nextNumber++;
        final int plainLength = headLength + length;
        rehearseFor(plainLength);
        final UnsafeBuffer frame = buffers.output;
        makeRoom(frame, plainLength + SealedFrameHeader.OVERHEAD);
        SealedFrameHeader.write(frame, SealedFrameHeader.SEALED, keyId, 0);
        frame.putLong(SealedFrameHeader.LENGTH, number, LITTLE_ENDIAN);
        frame.putBytes(TEXT, head, 0, headLength);
        if (length > 0) {
            frame.putBytes(TEXT + headLength, body, offset, length);
        }
        try {
            init(Cipher.ENCRYPT_MODE, number);
            // In place, which halves the cache that a frame takes. Opening in place would copy.
            return TEXT + cipher.doFinal(frame.byteArray(), TEXT, plainLength, frame.byteArray(),
                    TEXT);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("the JDK's " + TRANSFORMATION + " has failed", e);
        }
    }

    /**
     * Decrypts and authenticates a frame of the type {@link SealedFrameHeader#SEALED}.
     *
     * @return the length of its message in the output, or {@link #REJECTED}
     */
    int open(final DirectBuffer frame, final int offset, final int length, final Buffers buffers) {
        final long number = frame.getLong(offset + SealedFrameHeader.LENGTH, LITTLE_ENDIAN);
        if (number < nextNumber || number == Long.MAX_VALUE) {
            return REJECTED;
        }
        rehearseFor(length);
        makeRoom(buffers.output, length);
        byte[] input = frame.byteArray();        // a frame of several datagrams is on the heap
        int inputOffset = frame.wrapAdjustment() + offset + TEXT;
        if (input == null) {
            makeRoom(buffers.input, length);
            buffers.input.putBytes(0, frame, offset + TEXT, length - TEXT);
            input = buffers.input.byteArray();
            inputOffset = 0;
        }
        try {
            init(Cipher.DECRYPT_MODE, number);
            final int plainLength = cipher.doFinal(input, inputOffset, length - TEXT,
                    buffers.output.byteArray(), 0);
            nextNumber = number + 1;
            return plainLength;
        } catch (final GeneralSecurityException wrongTag) {
            return REJECTED;
        }
    }

    private static void makeRoom(final UnsafeBuffer buffer, final int length) {
        if (buffer.capacity() < length) {
            buffer.wrap(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
        }
    }

    /** Starts the cipher's warm-up if a frame of {@code length} bytes is long enough to need it. */
    private static void rehearseFor(final int length) {
        if (length >= CipherWarmup.LONG_FRAME) {
            CipherWarmup.begin();
        }
    }

    private void init(final int mode, final long number) throws GeneralSecurityException {
        nonce.putLong(NONCE_LENGTH - Long.BYTES, number, BIG_ENDIAN);
        cipher.init(mode, key,
                new GCMParameterSpec(NoiseHandshake.TAG_LENGTH * Byte.SIZE, nonce.byteArray()));
    }
}
