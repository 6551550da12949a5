package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import io.aeron.AvailableImageHandler;
import io.aeron.DriverProxy;
import io.aeron.ErrorCode;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.UnavailableImageHandler;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.DriverTimeoutException;
import io.aeron.exceptions.RegistrationException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Gets subscriptions and publications from the media driver. Each request ends with its own result.
 *
 * <p>Aeron's blocking calls, such as {@code addSubscription}, read all notices of the driver while
 * they wait, and throw the error of any of them: for example, that another stream ended before its
 * file was mapped. So this class waits on the asynchronous calls, which pass such errors to the
 * client's error handler.
 */
public final class Registrations {
    // Each takes a cycle of the driver, in which that closes one more socket.
    private static final int ATTEMPTS_MAX = 10_000;

    private Registrations() {
    }

    /** Adds a subscription and waits for it; throws {@link AeronException} if that fails. */
    public static Subscription subscribe(final Aeron aeron, final String channel,
            final int streamId) {
        return subscribe(aeron, channel, streamId, null, null);
    }

    /** As {@link #subscribe(Aeron, String, int)}, with handlers for the images. */
    public static Subscription subscribe(final Aeron aeron, final String channel,
            final int streamId, final AvailableImageHandler onAvailable,
            final UnavailableImageHandler onUnavailable) {
        return add(aeron,
                () -> aeron.asyncAddSubscription(channel, streamId, onAvailable, onUnavailable),
                aeron::getSubscription);
    }

    /** Adds a publication and waits for it; throws {@link AeronException} if that fails. */
    public static ExclusivePublication publish(final Aeron aeron, final String channel,
            final int streamId) {
        return add(aeron, () -> aeron.asyncAddExclusivePublication(channel, streamId),
                id -> pollPublication(aeron, id));
    }

    /** Asks again while the driver is still closing an earlier socket of the same channel. */
    private static <T> T add(final Aeron aeron, final LongSupplier request,
            final LongFunction<T> answer) {
        for (int attempt = 1;; attempt++) {
            final long id = request.getAsLong();
            awaitAnswer(aeron, id);
            try {
                return answer.apply(id);
            } catch (final RegistrationException refused) {
                throwUnlessPassing(refused, attempt);
            }
        }
    }

    /** Returns only if a request that has failed so often is worth repeating. */
    static void throwUnlessPassing(final RegistrationException refused, final int attempts) {
        if (refused.errorCode() != ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE
                || attempts >= ATTEMPTS_MAX) {
            throw refused;
        }
    }

    /**
     * Returns a requested publication, or null while the driver has not answered. Do not ask again
     * once the request has failed or was cancelled.
     *
     * @throws AeronException if the driver refuses, or the publication's file cannot be mapped
     */
    static ExclusivePublication pollPublication(final Aeron aeron, final long id) {
        if (aeron.isCommandActive(id)) {
            return null;
        }
        final ExclusivePublication publication = aeron.getExclusivePublication(id);
        if (publication == null) {
            // The Aeron client has forgotten it, so the driver would keep its memory for good.
            new DriverProxy(aeron.context().toDriverBuffer(), aeron.clientId())
                    .removePublication(id, true);
            throw new AeronException("cannot map the file of a new stream in "
                    + aeron.context().aeronDirectoryName() + "; check that nothing deletes files"
                    + " there, and that the limits on open files and memory are not reached");
        }
        return publication;
    }

    private static void awaitAnswer(final Aeron aeron, final long id) {
        final Aeron.Context context = aeron.context();
        final long deadlineNs = context.nanoClock().nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(context.driverTimeoutMs());
        boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            while (aeron.isCommandActive(id)) {
                if (context.nanoClock().nanoTime() - deadlineNs > 0) {
                    throw new DriverTimeoutException("the media driver did not answer within "
                            + context.driverTimeoutMs() + " ms");
                }
                if (context.driverAgentInvoker() == null) {
                    context.awaitingIdleStrategy().idle();
                } else {
                    context.driverAgentInvoker().invoke();
                }
                wasInterrupted |= InterruptDeferral.suspend();
            }
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }
}
