package io.quorate.peers.microraft;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that runs faster than the real one by a fixed factor. */
final class AcceleratedClock extends Clock {
    private final Clock real = Clock.systemUTC();
    private final long startMs = real.millis();
    private final int speed;

    AcceleratedClock(final int speed) {
        this.speed = speed;
    }

    @Override
    public long millis() {
        return startMs + (real.millis() - startMs) * speed;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(final ZoneId zone) {
        return this;
    }
}
