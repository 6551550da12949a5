package io.quorate.internal.aeron.sockets;

import io.aeron.protocol.DataHeaderFlyweight;
import io.quorate.internal.sealing.SealedFrameHeader;

/** The default lengths of datagrams, and the length of a batch, which spans many of them. */
public final class DatagramSize {
    /** Fits a frame of 1,500 bytes, with room for the headers of a tunnel. */
    public static final int ETHERNET = 1408;
    /** The length of a fragment in shared memory, where no network limits it. */
    public static final int IPC = 32 << 10;

    private DatagramSize() {
    }

    /**
     * Returns the bytes of the longest batch: a message whose fragments, of {@code mtu} bytes each,
     * fill one system call. That is a little less than 64 KiB.
     */
    public static int batchCapacity(final int mtu, final boolean isSealed) {
        return SegmentingSender.RUN_BYTES_MAX / mtu * (mtu - DataHeaderFlyweight.HEADER_LENGTH)
                - (isSealed ? SealedFrameHeader.OVERHEAD : 0);
    }
}
