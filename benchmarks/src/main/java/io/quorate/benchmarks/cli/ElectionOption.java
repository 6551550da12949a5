package io.quorate.benchmarks.cli;

import io.quorate.detector.ElectionSettings.Kind;
import io.quorate.server.cli.BadInputException;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option by which {@code tune} is told the members' setting {@code election}. */
final class ElectionOption {
    @Option(names = "--election", paramLabel = "MODE", defaultValue = "ranked",
            description = "The members' setting election: ranked (the default) or random.")
    private String label;

    Kind kind() {
        return Stream.of(Kind.RANKED, Kind.RANDOM).filter(kind -> kind.label().equals(label))
                .findFirst().orElseThrow(() -> new BadInputException("--election must be ranked or"
                        + " random, not '" + label + "'; --elections sets how many are simulated"));
    }
}
