package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.results.network.Network;
import io.quorate.results.run.Quantity;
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
        final String duration = roundTrip == null ? "0" : roundTrip.replaceFirst("\\d$", "$0ms");
        if (roundTrip != null && Quantity.millis(duration) == 0 && name != null
                && duration.startsWith("0") && !name.equals(Network.NONE.name())) {
            throw new BadInputException(ROUND_TRIP + " 0 cannot replace the round trips of " + name
                    + "; leave it out to keep them, or write round-trip = \"0\" in a network file");
        }
        try {
            return NetworkFiles.find(name == null ? Network.NONE.name() : name)
                    .withRoundTrip(duration);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }
}
