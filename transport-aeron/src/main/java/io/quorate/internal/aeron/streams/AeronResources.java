package io.quorate.internal.aeron.streams;

/** All that a transport has open on one Aeron client. It is useless once that client is lost. */
public interface AeronResources extends AutoCloseable {
    /** Whether the Aeron client or its media driver is lost; checked every 10 ms. */
    boolean isLost();

    /** Returns why the Aeron client or driver is lost, for the user; null while neither is. */
    String whyLost();

    /** Closes all resources. Idempotent. */
    @Override
    void close();
}
