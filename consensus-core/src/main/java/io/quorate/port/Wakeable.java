package io.quorate.port;

/** Lets the thread that owns a transport wait in the kernel until a message arrives. */
public interface Wakeable {
    /**
     * Waits until a message may have arrived, {@link #wake} is called, or the timeout expires. Only
     * for the thread that owns the transport.
     *
     * @return false if the transport cannot block now; the caller must then idle by other means
     */
    boolean await(long timeoutNs);

    /** Ends {@link #await}, or the next one if no thread waits. Any thread may call it. */
    void wake();
}
