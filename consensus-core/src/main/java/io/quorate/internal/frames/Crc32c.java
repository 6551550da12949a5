package io.quorate.internal.frames;

import io.quorate.JvmFlags;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;

/**
 * Computes the CRC-32C (Castagnoli) of any Agrona buffer, on or off heap, without copying.
 *
 * <p>The JDK's intrinsic accepts addresses, but its public methods only accept {@code ByteBuffer}s.
 * This class calls the two private methods behind them, which is why {@code java.util.zip} must be
 * opened. All methods are static and thread safe.
 */
public final class Crc32c {
    private static final MethodHandle OF_ARRAY = updater("updateBytes", byte[].class);
    private static final MethodHandle OF_ADDRESS =
            updater("updateDirectByteBuffer", long.class);

    private Crc32c() {
    }

    /** The checksum of {@code length} bytes from {@code offset} on. */
    public static int of(final DirectBuffer buffer, final int offset, final int length) {
        return ~update(~0, buffer, offset, length);
    }

    /** Extends the checksum {@code crc} over further bytes. */
    public static int extend(final int crc, final DirectBuffer buffer, final int offset,
            final int length) {
        return ~update(~crc, buffer, offset, length);
    }

    private static int update(final int state, final DirectBuffer buffer, final int offset,
            final int length) {
        buffer.boundsCheck(offset, length);
        final byte[] array = buffer.byteArray();
        try {
            if (array == null) {
                final long address = buffer.addressOffset();
                return (int) OF_ADDRESS.invokeExact(state, address, offset, offset + length);
            }
            final int start = buffer.wrapAdjustment() + offset;
            return (int) OF_ARRAY.invokeExact(state, array, start, start + length);
        } catch (final Throwable unexpected) {
            throw new LinkageError("CRC32C of the JDK failed", unexpected);
        }
    }

    private static MethodHandle updater(final String name, final Class<?> source) {
        try {
            return MethodHandles.privateLookupIn(CRC32C.class, MethodHandles.lookup()).findStatic(
                    CRC32C.class, name,
                    MethodType.methodType(int.class, int.class, source, int.class, int.class));
        } catch (final ReflectiveOperationException closed) {
            JvmFlags.require("java.util.zip");
            throw new IllegalStateException("this JDK has no CRC32C." + name, closed);
        }
    }
}
