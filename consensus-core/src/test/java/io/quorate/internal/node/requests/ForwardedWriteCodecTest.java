package io.quorate.internal.node.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.requests.ForwardedRequests.ForwardedWriteCodec;
import io.quorate.wire.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The name in front of a forwarded write. */
class ForwardedWriteCodecTest {
    @Test
    void anyBodyIsRefusedOrSplitIntoAPrintableNameAndTheRest() {
        final Random random = new Random(21);
        final ForwardedWriteCodec codec = new ForwardedWriteCodec();
        final IncomingRequest request = new IncomingRequest();
        int read = 0;
        for (int i = 0; i < 20_000; i++) {
            final byte[] body = new byte[random.nextInt(8)];
            for (int at = 0; at < body.length; at++) {
                body[at] = (byte) (at == 0 ? random.nextInt(12) - 2 : random.nextInt(140));
            }
            request.kind = ClientRequest.ON_BEHALF;
            request.level = ClientRequest.COMMAND;
            request.body(new UnsafeBuffer(body), 0, body.length);

            final String name = codec.unwrap(request);
            if (name != null) {
                read++;
                assertEquals(new String(body, 1, body[0], StandardCharsets.US_ASCII), name);
                assertTrue(name.chars().allMatch(letter -> letter > ' '), name);
                assertEquals(List.of(ClientRequest.COMMAND, 1 + name.length(), body.length),
                        List.of(request.kind, request.offset,
                                request.offset + request.length));
            }
        }
        assertTrue(read > 1000, "read " + read);
    }
}
