package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.DriverProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.status.CountersReader;

/**
 * Recovers incoming streams whose file could not be mapped, as at the open file limit. Aeron tries
 * only once, yet keeps the sender connected, so nobody would ever read such a stream. Once its
 * image is rejected and what it holds is skipped, the driver frees it and accepts the stream anew.
 *
 * <p>Each failed attempt holds shared memory for some seconds, so a member needs more of it while
 * it is at the open file limit.
 */
final class UnmappedImages {
    // Aeron names the stream only in the text of the error.
    private static final Pattern FAILURE =
            Pattern.compile("Failed to map log buffer with registrationId=(\\d+)");

    private final Aeron aeron;
    private final CountersReader counters;
    private final List<Rejected> rejected = new ArrayList<>();

    /** An image over UDP, with the counters of how far it was read and received. */
    private record Rejected(long image, int readCounter, int receivedCounter) {
    }

    UnmappedImages(final Aeron aeron) {
        this.aeron = aeron;
        counters = aeron.countersReader();
    }

    /** Rejects the image that {@code error} could not map, if there is one and it has not ended. */
    void onError(final Throwable error) {
        final Matcher failure = FAILURE.matcher(String.valueOf(error.getMessage()));
        if (failure.find()) {
            final long image = Long.parseLong(failure.group(1));
            counters.forEach((counter, label) -> {
                if (isReadPosition(counter, image)) {
                    reject(image, counter);
                }
            });
        }
    }

    private void reject(final long image, final int readCounter) {
        new DriverProxy(aeron.context().toDriverBuffer(), aeron.clientId()).rejectImage(image,
                counters.getCounterValue(readCounter), "cannot map its file");
        final int receivedCounter = counters.findByTypeIdAndRegistrationId(
                AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID, image);
        if (receivedCounter != CountersReader.NULL_COUNTER_ID) {
            rejected.add(new Rejected(image, readCounter, receivedCounter));
        }
    }

    /** Marks what the rejected images hold as read, because the driver keeps them until it is. */
    void skipReceived() {
        for (int i = rejected.size() - 1; i >= 0; i--) {
            final Rejected next = rejected.get(i);
            final long received = counters.getCounterValue(next.receivedCounter());
            if (!isReadPosition(next.readCounter(), next.image())) {
                rejected.remove(i);
            } else if (counters.getCounterValue(next.readCounter()) < received) {
                counters.valuesBuffer().putLongVolatile(
                        CountersReader.counterOffset(next.readCounter()), received);
            }
        }
    }

    /** Whether {@code counter} says how far this client has read {@code image}. */
    private boolean isReadPosition(final int counter, final long image) {
        final int type = counters.getCounterTypeId(counter);
        return counters.getCounterState(counter) == CountersReader.RECORD_ALLOCATED
                && type == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID
                && counters.getCounterOwnerId(counter) == aeron.clientId()
                && counters.getCounterReferenceId(counter) == image;
    }
}
