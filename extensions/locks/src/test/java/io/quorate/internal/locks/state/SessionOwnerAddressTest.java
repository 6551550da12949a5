package io.quorate.internal.locks.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionOwnerAddressTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.1:65535, true", "[::1]:9000, true", "127.0.0.1:65536, false",
        "alpha.example:9000, false"})
    void onlyALiteralAddressWithAPossiblePortIsValid(final String address, final boolean isValid) {
        assertEquals(isValid, new SessionOwnerAddress(1, address).isValid());
    }
}
