package io.quorate.benchmarks.rig;

import io.quorate.node.AdmissionLimits;
import io.quorate.node.IngressConfig;
import io.quorate.port.Transport;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Applies the JMH parameters {@code roundTripMs} and {@code breakers} to a rig. */
public final class ParameterCustomizer implements RigCustomizer {
    private static final int ROUND_TRIP_MS_MAX = 1000;

    private final int roundTripMs;
    private final AdmissionLimits limits;

    private ParameterCustomizer(final int roundTripMs, final AdmissionLimits limits) {
        if (roundTripMs < 0 || roundTripMs > ROUND_TRIP_MS_MAX) {
            throw new IllegalArgumentException("roundTripMs must be 0 to 1000, not " + roundTripMs);
        }
        this.roundTripMs = roundTripMs;
        this.limits = limits;
    }

    /**
     * Reads {@code roundTripMs} and {@code breakers}. Without them there is no added latency and no
     * circuit breaker. Breakers that are {@code on} use a node's default limits.
     *
     * @throws IllegalArgumentException if one of them cannot be
     */
    public static ParameterCustomizer of(final Map<String, String> params) {
        final String breakers = EnumParameter.of("breakers", params.getOrDefault("breakers", "off"),
                new String[] {"off", "on"}, label -> label);
        return new ParameterCustomizer(Integer.parseInt(params.getOrDefault("roundTripMs", "0")),
                breakers.equals("on") ? AdmissionLimits.usual() : AdmissionLimits.off());
    }

    @Override
    public Transport transport(final int member, final Transport bare) {
        return roundTripMs == 0 ? bare
                : new DelayedLink(bare, TimeUnit.MILLISECONDS.toNanos(roundTripMs) / 2);
    }

    @Override
    public IngressConfig ingress(final IngressConfig usual) {
        return usual.with(limits);
    }
}
