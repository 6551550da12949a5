package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.exceptions.AeronException;
import io.quorate.Await;
import io.quorate.internal.aeron.driver.DriverConnection.DriverLease;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.ExpectsAeronErrors;
import io.quorate.transport.aeron.NoAeronErrors;
import io.quorate.wire.ClientRequest;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members and clients whose media driver, or whose connection to it, is lost while they run. */
@Timeout(240)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes mapped files")
class LostDriverTest {
    private static final long BRIEF_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int LENGTH = 50_000;
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private final List<Peer> members = FreePorts.members(2);
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[LENGTH]);
    private final AppendEntries entries = AppendEntries.allocated();

    @TempDir
    private Path directory;

    @AfterEach
    void closeAll() throws Exception {
        while (!toClose.isEmpty()) {
            toClose.pop().close();
        }
    }

    private <T extends AutoCloseable> T kept(final T resource) {
        toClose.push(resource);
        return resource;
    }

    /** Starts an external driver, always in the same directory. */
    private MediaDriver launch(final long clientLivenessNs) {
        return kept(MediaDriver.launch(DriverSettings
                .context(directory.resolve("driver").toString(), DriverSettings.SILENCE_NS,
                        DriverSettings.commandQueue())
                .threadingMode(ThreadingMode.SHARED)
                .clientLivenessTimeoutNs(clientLivenessNs)));
    }

    private Settings settings(final int self, final Map<String, String> options) {
        return KeylessSettings.of(AeronTransportFactory.UDP, 5, self, members, options, 1 << 17);
    }

    private Transport open(final int self) {
        return kept(new AeronTransportFactory().open(settings(self, external())));
    }

    private Map<String, String> external() {
        return Map.of("aeron.directory", directory.resolve("driver").toString());
    }

    private void awaitEntries(final Transport leader, final Transport follower, final int count) {
        final int[] heard = new int[1];
        Await.until("entries to arrive", () -> {
            leader.send(2, entries, body, 0, LENGTH);
            leader.poll(DEAF, 10);
            follower.poll((buffer, offset, length) -> heard[0]++, 10);
            return heard[0] >= count;
        });
    }

    /** Waits until the log reports a lost driver. */
    private static void awaitLoss(final Runnable poll, final String who) {
        Await.until(who + "to notice the loss", () -> {
            poll.run();
            return NoAeronErrors.lines().stream()
                    .anyMatch(line -> line.startsWith(who) && line.contains(" was lost: "));
        });
    }

    @Test
    void aDriverWhoseFilesCannotBeOpenedIsNamed() {
        assertTrue(directory.resolve("driver/cnc.dat/not a file").toFile().mkdirs());

        final String message = assertThrows(TransportException.class, () -> open(1)).getMessage();

        assertTrue(message.startsWith("cannot open the files of the Aeron media driver"), message);
    }

    @Test
    @ExpectsAeronErrors
    void aStartThatLosesItsDriverSaysSo() {
        final MediaDriver driver = launch(DriverSettings.EMBEDDED_TIMEOUT_NS / 2);
        final DriverConnection connection = kept(new DriverConnection(new DriverLease(
                kept(DriverHandle.external(driver.aeronDirectoryName())), () -> {}), "member 1"));
        driver.close();

        final AeronException failure = assertThrows(AeronException.class,
                () -> Registrations.subscribe(connection.aeron(), "aeron:ipc", 1));

        final String message = connection.closeAfter(failure).getMessage();
        assertTrue(message.contains(driver.aeronDirectoryName() + " was lost: "), message);
    }

    @Test
    @ExpectsAeronErrors
    void membersGoOnAfterARestartOfTheirDriver() {
        final MediaDriver before = launch(BRIEF_NS);
        final Transport one = open(1);
        final Transport two = open(2);
        awaitEntries(one, two, 1);
        before.close();
        launch(BRIEF_NS);

        awaitLoss(() -> one.poll(DEAF, 10), "member 1 ");
        awaitLoss(() -> two.poll(DEAF, 10), "member 2 ");
        awaitEntries(one, two, 1);
        assertTrue(one.counters().errors() > 0);
    }

    @Test
    @ExpectsAeronErrors
    void aClientGoesOnAfterARestartOfItsDriver() {
        final MediaDriver before = launch(BRIEF_NS);
        final Transport member = kept(new AeronTransportFactory().open(settings(1, Map.of())));
        final ClientTransport client = kept(
                new AeronTransportFactory().openClient(settings(0, external())));
        awaitAnswer(client, member);
        before.close();
        launch(BRIEF_NS);

        awaitLoss(() -> client.poll(DEAF, 10), "a client ");
        awaitAnswer(client, member);
        assertTrue(client.breaksOf(1) > 0, "earlier replies are lost");
    }

    @Test
    void aClientThatWasPausedReportsThatItsConnectionsHaveBroken() throws InterruptedException {
        final Transport member = kept(new AeronTransportFactory().open(settings(1, Map.of())));
        final ClientTransport client = kept(new AeronTransportFactory(kept(AeronDriver.invoked()))
                .openClient(settings(0, Map.of())));
        awaitAnswer(client, member);
        final int before = client.breaksOf(1);

        TimeUnit.NANOSECONDS.sleep(DriverSettings.SILENCE_NS);
        awaitAnswer(client, member);

        assertTrue(client.breaksOf(1) > before);
    }

    private void awaitAnswer(final ClientTransport client, final Transport member) {
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(5, 0, 0);
        request.kind(ClientRequest.STATUS, 0).body(body, 0, 8);
        final ClientReplies reply = ClientReplies.allocated();
        reply.speaker(5, 1, 1);
        final int[] answers = new int[1];
        Await.until("an answer", () -> {
            client.send(1, request, body, 0, 8);
            client.poll((buffer, offset, length) -> answers[0]++, 10);
            member.poll(DEAF, 10);
            member.pollClients((from, buffer, offset, length) ->
                    member.reply(from, reply, body, 0, 8), 10);
            return answers[0] > 0;
        });
    }

    /** A killed driver leaves its last heartbeat behind, which Aeron believes for 10 s. */
    @Test
    @ExpectsAeronErrors
    void membersNoticeByItsFileThatAKilledDriverWasReplaced() {
        final MediaDriver killed = launchInvoked();
        final CompletableFuture<Transport> opening = openAsync(1);
        Await.until("the member to open", () -> {
            killed.sharedAgentInvoker().invoke();
            return opening.isDone();
        });
        final Transport one = kept(opening.join());
        launch(BRIEF_NS);

        awaitLoss(() -> one.poll(DEAF, 10), "member 1 ");
        assertTrue(NoAeronErrors.lines().stream().anyMatch(line -> line.contains("was restarted")
                || line.contains("files were removed")), NoAeronErrors.lines()::toString);
        killed.close();                          // a process that ends frees its ports
        awaitEntries(one, open(2), 1);
    }

    @Test
    @ExpectsAeronErrors
    void aMemberThatStartsBeforeAKilledDriverIsReplacedUsesTheNewOne() {
        final MediaDriver killed = launchInvoked();
        final CompletableFuture<Transport> one = openAsync(1);
        final RingBuffer commands = new ManyToOneRingBuffer(toDriverBuffer(killed));
        Await.until("the member to wait for an answer", () -> commands.size() > 0);
        launch(BRIEF_NS);

        awaitEntries(kept(one.join()), open(2), 1);
    }

    /** A driver that stands still unless it is run, and leaves its files behind. */
    private MediaDriver launchInvoked() {
        return kept(MediaDriver.launch(DriverSettings
                .context(directory.resolve("driver").toString(), DriverSettings.SILENCE_NS,
                        DriverSettings.commandQueue())
                .dirDeleteOnShutdown(false).threadingMode(ThreadingMode.INVOKER)));
    }

    private CompletableFuture<Transport> openAsync(final int self) {
        return CompletableFuture.supplyAsync(() ->
                new AeronTransportFactory().open(settings(self, external())));
    }

    private static UnsafeBuffer toDriverBuffer(final MediaDriver driver) {
        final MappedByteBuffer file = IoUtil.mapExistingFile(driver.context().cncFile(), "cnc");
        return CncFileDescriptor.createToDriverBuffer(file,
                CncFileDescriptor.createMetaDataBuffer(file));
    }

    /** As systemd-logind does to {@code /dev/shm} when the last session of a user ends. */
    @ParameterizedTest
    @ValueSource(strings = {"", "cnc.dat"})
    @ExpectsAeronErrors
    void aMemberWhoseDriversFilesAreRemovedServesNewClients(final String removed) {
        final Map<String, String> invoked = Map.of("aeron.threading", "invoker");
        final Transport member = kept(new AeronTransportFactory().open(settings(1, invoked)));
        final DriverHandle driver = SharedDrivers.acquire(AeronOptions.parse(invoked), false);
        toClose.push(() -> SharedDrivers.release(driver));   // a second user, which never polls
        IoUtil.delete(new File(driver.directory(), removed), false);

        awaitLoss(() -> member.poll(DEAF, 10), "member 1 ");
        assertTrue(NoAeronErrors.lines().stream().anyMatch(line -> line.contains("RemoveIPC")));
        awaitAnswer(kept(new AeronTransportFactory(kept(AeronDriver.invoked()))
                .openClient(settings(0, Map.of()))), member);
    }

    @Test
    void aCallersInterruptEndsNothingAndIsKept() {
        Thread.currentThread().interrupt();
        final Transport member = new AeronTransportFactory(kept(AeronDriver.invoked()))
                .open(settings(1, Map.of()));
        final ClientTransport client = new AeronTransportFactory(kept(AeronDriver.invoked()))
                .openClient(settings(0, Map.of()));
        for (int call = 0; call < 10; call++) {
            awaitAnswer(client, member);
            client.await(TimeUnit.MILLISECONDS.toNanos(1));
            member.await(TimeUnit.MILLISECONDS.toNanos(1));
        }
        client.close();
        member.close();
        assertTrue(Thread.interrupted());
    }

    /** As when its process is suspended, or while a long log is opened. */
    @Test
    @ExpectsAeronErrors
    void aMemberSuspendedForLongerThanItsDriversTimeoutGoesOn() {
        final MediaDriver driver = launch(BRIEF_NS);
        final Transport one = open(1);
        final Transport two = open(2);
        awaitEntries(one, two, 1);
        final long clientsLost = clientTimeouts(driver);
        Await.until("the driver to give up both members", () ->
                clientTimeouts(driver) == clientsLost + 2);

        awaitEntries(one, two, 1);
    }

    private static long clientTimeouts(final MediaDriver driver) {
        return driver.context().systemCounters()
                .get(SystemCounterDescriptor.CLIENT_TIMEOUTS).get();
    }

    /** An interrupt closes the sockets of a driver that runs on the interrupted thread. */
    @Test
    @ExpectsAeronErrors
    void membersGoOnAfterAnInterruptOfTheirThread() {
        final Map<String, String> invoked = Map.of("aeron.threading", "invoker");
        final Transport one = kept(new AeronTransportFactory().open(settings(1, invoked)));
        final Transport two = kept(new AeronTransportFactory().open(settings(2, invoked)));
        awaitEntries(one, two, 1);
        final Thread loop = Thread.currentThread();
        final AtomicBoolean isOver = new AtomicBoolean();
        final Thread stranger = new Thread(() -> {
            while (!isOver.get()) {
                loop.interrupt();
            }
        });
        stranger.start();
        awaitLoss(() -> {
            one.poll(DEAF, 10);
            two.poll(DEAF, 10);
        }, "");
        isOver.set(true);
        Await.until("the interrupts to end", () -> !stranger.isAlive());
        assertTrue(Thread.interrupted());        // the caller must still see it

        awaitEntries(one, two, 1);
    }

    /** The unread messages of its dead process blocked the stream until the driver timed it out. */
    @Test
    void aMemberRestartedAtOnceGetsEntriesBeforeItsDriverDropsTheDeadClient() {
        final MediaDriver driver = launch(TimeUnit.SECONDS.toNanos(60));
        final Transport one = open(1);
        final Transport dead = open(2);
        final long startNs = System.nanoTime();
        Await.until("the member to be known to the driver by its name", () -> {
            awaitEntries(one, dead, 1);
            return System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(700);
        });

        final Transport alive = open(2);         // the other is neither polled nor closed any more
        awaitEntries(one, alive, 500);           // several times what a stream can hold
        assertTrue(clientTimeouts(driver) == 0);
    }
}
