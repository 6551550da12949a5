package io.quorate.transport.aeron.driver;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.DriverProxy;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.status.CountersReader;

/**
 * Recovers an incoming stream whose file could not be mapped, as at the open file limit. Aeron
 * tries only once, yet keeps the sender connected, so nobody would ever read the stream. If the
 * image is rejected, the driver offers the stream again after its image liveness timeout.
 */
final class UnmappedImages {
    // Aeron names the stream only in the text of the error.
    private static final Pattern FAILURE =
            Pattern.compile("Failed to map log buffer with registrationId=(\\d+)");

    private UnmappedImages() {
    }

    /** Rejects the image that {@code error} could not map, if there is one and it has not ended. */
    static void reject(final Aeron aeron, final Throwable error) {
        final Matcher failure = FAILURE.matcher(String.valueOf(error.getMessage()));
        if (!failure.find()) {
            return;
        }
        final long image = Long.parseLong(failure.group(1));
        final CountersReader counters = aeron.countersReader();
        counters.forEach((counterId, typeId, key, label) -> {
            if (typeId == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID
                    && counters.getCounterOwnerId(counterId) == aeron.clientId()
                    && counters.getCounterReferenceId(counterId) == image) {
                new DriverProxy(aeron.context().toDriverBuffer(), aeron.clientId()).rejectImage(
                        image, counters.getCounterValue(counterId), "cannot map its file");
            }
        });
    }
}
