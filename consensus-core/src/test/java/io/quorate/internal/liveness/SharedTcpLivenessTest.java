package io.quorate.internal.liveness;

/** The same with a file descriptor table that all threads share, as on older JVMs. */
class SharedTcpLivenessTest extends TcpLivenessTest {
    @Override
    boolean isUnshared() {
        return false;
    }
}
