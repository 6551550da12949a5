package io.quorate.transport.aeron;

import static io.quorate.transport.aeron.TestMessages.awaitHeard;

import io.quorate.Await;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member cannot open the file of a peer's stream for a moment, as at the open file limit. */
@Tag("ci")
class UnmappedStreamTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final List<Peer> members = FreePorts.members(2);
    private final AeronDriver driver = TestDrivers.invoked(AeronContract.SILENCE_NS);
    private final ClusterKeys keys = new ClusterKeys();

    @AfterEach
    void closeDriver() {
        driver.close();
    }

    @ParameterizedTest
    @CsvSource({"aeron-udp, images, false", "aeron-udp, images, true",
        "aeron-ipc, publications, false"})
    @ExpectsAeronErrors
    void thePeerIsHeardOnceFilesCanBeOpenedAgain(final String transport, final String folder,
            final boolean hasKeys) throws IOException {
        try (Transport listener = open(transport, 2, hasKeys);
                Transport speaker = open(transport, 1, hasKeys)) {
            final Path streams = Path.of(driver.directory(), folder);
            final AppendReply word = AppendReply.allocated();
            word.speaker(5, 1, 1);
            Await.until("the speaker to be held back", () -> {
                speaker.poll(DEAF, 10);
                return !speaker.send(2, word);
            });
            Await.until("the streams of both", () -> {
                speaker.poll(DEAF, 10);
                return streams.toFile().list().length >= 4;
            });

            final File[] files = streams.toFile().listFiles();
            for (final File file : files) {
                Files.move(file.toPath(), streams.resolveSibling(file.getName()));
                Files.createDirectory(file.toPath());
            }
            Await.until("the listener to fail", () -> {
                listener.poll(DEAF, 10);
                return NoAeronErrors.lines().stream().anyMatch(line -> line.contains("to map"));
            });
            for (final File file : files) {
                if (Files.deleteIfExists(file.toPath())) {
                    Files.move(streams.resolveSibling(file.getName()), file.toPath());
                }
            }

            awaitHeard(speaker, listener, word);
            Await.until("the rejected stream to be freed", () -> {
                speaker.poll(DEAF, 10);
                listener.poll(DEAF, 1_000);
                return streams.toFile().list().length == 4;
            });
        }
    }

    private Transport open(final String transport, final int self, final boolean hasKeys) {
        return new AeronTransportFactory(driver).open(new Settings(transport, 5, self, members,
                Map.of(), 1 << 15,
                hasKeys ? keys.ofMember(self, SecurityMode.REQUIRED) : Keyring.OFF));
    }
}
