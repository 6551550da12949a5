package io.quorate.benchmarks.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.network.Link;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkFilesTest {
    private static final String EXAMPLE = "../examples/network.toml";

    @TempDir
    private Path folder;

    @Test
    void eachPairHasItsLinkAndFurtherMembersTakeTheSitesAgain() {
        final Network network = NetworkFiles.find(EXAMPLE);

        assertEquals(new Link(70_000_000, 2_000_000, 0.0001), network.link(1, 2));
        assertEquals(new Link(130_000_000, 2_000_000, 0.0005), network.link(3, 2));
        assertEquals(network.link(2, 3), network.link(5, 3));
        assertEquals(new Link(500_000, 0, 0), network.link(1, 4));
        assertEquals(network.link(1, 4), network.link(Network.CLIENT, 1));
        assertEquals(134_000_000, network.longestRoundTripNs(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"one-rack", "three-zones", "three-regions", "none", EXAMPLE})
    void whatARunRecordsIsTheWholeNetwork(final String word) {
        final Network network = NetworkFiles.find(word);

        assertEquals(network, Network.of(network.params()).orElseThrow());
        assertTrue(network.toString().matches("[^,;= ]+"), network.toString());
    }

    @Test
    void aRoundTripAloneDelaysMembersButNotTheirClient() {
        final Network network = NetworkFiles.of(Map.of("round-trip", "20ms"));

        assertEquals(new Link(20_000_000, 0, 0), network.link(1, 7));
        assertEquals(Link.DIRECT, network.link(Network.CLIENT, 1));
        assertEquals(Map.of("round-trip", "20ms"), network.params());
    }

    @Test
    void aRoundTripReplacesThoseBetweenSitesAndKeepsTheRest() {
        final Network network = NetworkFiles.of(Map.of("network", EXAMPLE, "round-trip", "20ms"));

        assertEquals(new Link(20_000_000, 2_000_000, 0.0005), network.link(2, 3));
        assertEquals(500_000, network.link(1, 4).roundTripNs());
    }

    @Test
    void aFileWithAByteOrderMarkAndWindowsLineEndsIsTheSame() throws IOException {
        final Path saved = Files.writeString(folder.resolve("network.TOML"),
                "\uFEFF" + Files.readString(Path.of(EXAMPLE)).replace("\n", "\r\n"));

        assertEquals(NetworkFiles.find(EXAMPLE), NetworkFiles.find(saved.toString()));
    }

    @Test
    void aLinkBetweenSitesIsRefusedIfThereIsOnlyOne() throws IOException {
        final Path file = Files.writeString(folder.resolve("n.toml"),
                "sites = ['a']\n[between]\nround-trip = '70ms'");

        final String said = assertThrows(BadInputException.class,
                () -> NetworkFiles.find(file.toString())).getMessage();

        assertTrue(said.contains("line 2: [between] has no effect"), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "                                    | line 1: sites a and b have no round-trip",
        "clint = 'a'                         | line 2: clint is not a key of a network; did you",
        "client = 'aa'                       | line 2: client names \"aa\", which is not listed in"
                + " sites",
        "members = ['a']                     | line 1: sites includes b, which has neither a member"
                + " nor",
        "[between];round-trip = '70'         | line 3: round-trip must be a time of up to 1s",
        "[between];round-trip = '2s'         | line 3: round-trip must be a time of up to 1s",
        "[between];delay = '2ms'             | line 3: delay is not a key of [between]",
        "[between];loss = '0.1'              | line 3: loss must be a percentage",
        "[[pair]];sites = ['a', 'a']         | line 3: sites must name two different sites",
        "[[pair]];sites = ['a', 'b']         | line 2: round-trip is missing",
        "[[pair]];sites = ['a', 'b'];[[pair]];sites = ['b', 'a'] | line 5: sites names the same",
    })
    void aMistakeIsNamedWithItsLine(final String lines, final String why) throws IOException {
        final Path file = Files.writeString(folder.resolve("n.toml"),
                "sites = ['a', 'b']\n" + (lines == null ? "" : lines.replace(';', '\n')));

        final String said = assertThrows(BadInputException.class,
                () -> NetworkFiles.find(file.toString())).getMessage();

        assertTrue(said.contains(why), said);
    }
}
