package io.quorate.transport.aeron;

/** All that a transport has open on one Aeron client. It is useless once that client is lost. */
interface AeronResources extends AutoCloseable {
    /** Whether the Aeron client or its media driver is lost; checked every 10 ms. */
    boolean isLost();

    /** The reason for the user; null while it is not lost. */
    String whyLost();

    /** Closes all of them. Idempotent. */
    @Override
    void close();
}
