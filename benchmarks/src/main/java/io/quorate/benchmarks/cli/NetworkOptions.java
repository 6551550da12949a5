package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import picocli.CommandLine.Option;

/** The options by which a command is given a network. */
final class NetworkOptions {
    private static final String NETWORK = "--network";
    private static final String ROUND_TRIP = "--round-trip";

    @Option(names = NETWORK, paramLabel = "NAME",
            description = "Adds delay, jitter and loss between the members. The choices are"
            + " one-rack, three-zones, three-regions (round trips of 70 ms), or a file like"
            + " examples/network.toml.")
    private String name;

    @Option(names = ROUND_TRIP, paramLabel = "MS",
            description = "The round-trip time between all members, as ping reports it. With"
            + " --network, it replaces the round trips between the sites, and keeps jitter"
            + " and loss.")
    private String roundTrip;

    /** Returns the network that these options ask for. */
    Network network() {
        return network(null, null);
    }

    /**
     * Returns the network of these options, or of the parameters that mean the same.
     *
     * @param ofParam        the value of {@code -p network}; null if it was not given
     * @param roundTripParam the same for {@code -p roundTripMs}
     */
    Network network(final String ofParam, final String roundTripParam) {
        final String millis = either(ROUND_TRIP, roundTrip, roundTripParam, "0");
        if (!millis.matches("(1000|\\d{1,3})(ms)?")) {
            throw new BadInputException(ROUND_TRIP + " must be 0 to 1000 whole milliseconds, such"
                    + " as 70ms, not '" + millis + "'; for fractions, use a network file");
        }
        final int roundTripMs = Integer.parseInt(millis.replace("ms", ""));
        final String named = either(NETWORK, name, ofParam, Network.NONE.name());
        if (roundTrip != null && roundTripMs == 0 && !named.equals(Network.NONE.name())) {
            throw new BadInputException(ROUND_TRIP + " 0 cannot replace the round trips of " + named
                    + "; leave it out to keep them, or write round-trip = \"0\" in a network file");
        }
        try {
            return NetworkFiles.find(named).withRoundTripMs(roundTripMs);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private static String either(final String option, final String ofOption, final String ofParam,
            final String otherwise) {
        if (ofOption != null && ofParam != null) {
            throw new BadInputException(option + " and -p set the same thing; leave one out");
        }
        return ofOption != null ? ofOption : ofParam != null ? ofParam : otherwise;
    }
}
