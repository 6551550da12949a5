package io.quorate.liveness;

import org.junit.jupiter.api.condition.DisabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/** The same with a file descriptor table that all threads share, as on older JVMs. */
@DisabledForJreRange(min = JRE.JAVA_18, max = JRE.JAVA_20)
class SharedTcpLivenessTest extends TcpLivenessTest {
    @Override
    boolean isUnshared() {
        return false;
    }
}
