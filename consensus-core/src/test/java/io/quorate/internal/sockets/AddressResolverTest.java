package io.quorate.internal.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A name with several addresses. */
class AddressResolverTest {
    private static InetSocketAddress host(final int number) {
        return Address.parse("127.0.0." + number + ":1").resolve();
    }

    @Test
    void eachAddressIsUsedUntilItFailsWhateverTheOrderOfTheAnswer() {
        final AddressResolver name =
                new AddressResolver("members:1", text -> List.of(host(2), host(1), host(3)));
        name.refresh(0);
        Await.until("the lookup", () -> name.get() != null);
        final List<InetSocketAddress> tried = new ArrayList<>();

        for (int attempt = 0; attempt < 4; attempt++) {
            tried.add(name.get());
            name.onFailed(tried.get(attempt));
            name.onFailed(tried.get(attempt));   // of a second connection
        }

        assertEquals(List.of(host(2), host(3), host(1), host(2)), tried);
    }

    @Test
    void anIpv6AddressIsWrittenInBrackets() {
        assertEquals(List.of(Address.parse("[::1]:7").resolve()),
                AddressResolver.resolveAll("[::1]:7"));
    }
}
