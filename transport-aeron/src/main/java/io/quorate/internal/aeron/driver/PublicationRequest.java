package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;

/**
 * A publication that the driver has been asked for. One that replaces another often finds the
 * socket of that one still closing, and is then asked for again.
 */
public final class PublicationRequest {
    private final Aeron aeron;
    private final String channel;
    private final int streamId;
    private long id;
    private int refusals;

    /** Asks the driver, and does not wait; throws {@link AeronException} if that fails. */
    public PublicationRequest(final Aeron aeron, final String channel, final int streamId) {
        this.aeron = aeron;
        this.channel = channel;
        this.streamId = streamId;
        id = aeron.asyncAddExclusivePublication(channel, streamId);
    }

    /**
     * Returns the publication, or null while the driver has not added it. Do not ask again once the
     * request has failed or was cancelled.
     *
     * @throws AeronException if the driver refuses, or the publication's file cannot be mapped
     */
    public ExclusivePublication poll() {
        try {
            return Registrations.pollPublication(aeron, id);
        } catch (final RegistrationException refused) {
            Registrations.throwUnlessPassing(refused, ++refusals);
            id = aeron.asyncAddExclusivePublication(channel, streamId);
            return null;
        }
    }

    /** Gives up a publication that {@link #poll} has not returned. */
    public void cancel() {
        aeron.asyncRemovePublication(id);
    }
}
