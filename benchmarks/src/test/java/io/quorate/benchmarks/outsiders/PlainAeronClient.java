package io.quorate.benchmarks.outsiders;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.internal.aeron.driver.AeronDirectory;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Aeron without Quorate and without a key. It sends to the members of one test's cluster. */
final class PlainAeronClient implements AutoCloseable {
    private final ProcessCluster cluster;
    private final MediaDriver driver;
    private final Aeron aeron;

    PlainAeronClient(final ProcessCluster cluster) {
        this.cluster = cluster;
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(AeronDirectory.unused())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)).dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    /** Opens a stream of a member, and waits until the member receives it. */
    ExclusivePublication open(final int member, final int streamId, final int sessionId) {
        final ExclusivePublication publication = add(member, streamId, sessionId);
        cluster.await("member " + member + " receives stream " + streamId,
                publication::isConnected);
        return publication;
    }

    ExclusivePublication add(final int member, final int streamId, final int sessionId) {
        return aeron.addExclusivePublication("aeron:udp?term-length=64k|session-id=" + sessionId
                + "|endpoint=" + cluster.remote().members().get(member - 1).address(), streamId);
    }

    /** Subscribes at a free port. */
    Subscription listen(final int streamId) {
        final Subscription subscription =
                aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", streamId);
        cluster.await("a port is found", () -> subscription.resolvedEndpoint() != null);
        return subscription;
    }

    void send(final ExclusivePublication to, final byte[] frame) {
        cluster.await("a frame is sent", () -> to.offer(new UnsafeBuffer(frame)) > 0);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }
}
