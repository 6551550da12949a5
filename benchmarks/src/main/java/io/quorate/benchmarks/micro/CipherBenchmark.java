package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.BenchmarkQuestion;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * What does the JDK's AES-256-GCM cost for one frame? Each call sets a new nonce, as a sealed
 * connection does, and works on byte arrays. It is the least that {@code security = required} adds
 * to a message: once at the sender, once at the receiver.
 */
@BenchmarkQuestion("What does it cost to encrypt and decrypt one frame with the JDK's cipher?")
public class CipherBenchmark extends MicroBenchmark {
    private static final int TAG_BITS = 128;

    /** The length of the data. */
    @Param({"100", "1400", "32768"})
    public int bytes;

    private final SecretKeySpec key = new SecretKeySpec(new byte[32], "AES");
    private final ByteBuffer nonce = ByteBuffer.allocate(12);
    private Cipher cipher;
    private byte[] plain;
    private byte[] sealed;
    private long number;

    @Setup
    public void sealOne() throws GeneralSecurityException {
        cipher = Cipher.getInstance("AES/GCM/NoPadding");
        plain = new byte[bytes];
        sealed = new byte[bytes + TAG_BITS / Byte.SIZE];
        seal();
    }

    @Benchmark
    public int seal() throws GeneralSecurityException {
        init(Cipher.ENCRYPT_MODE, ++number);
        return cipher.doFinal(plain, 0, plain.length, sealed, 0);
    }

    @Benchmark
    public int open() throws GeneralSecurityException {
        init(Cipher.DECRYPT_MODE, number);
        return cipher.doFinal(sealed, 0, sealed.length, plain, 0);
    }

    private void init(final int mode, final long frame) throws GeneralSecurityException {
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce.putLong(4, frame).array()));
    }
}
