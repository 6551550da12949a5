package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.config.ConfigFileReader;
import io.quorate.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The unit for systemd and the line for Docker, held against the file that they start. */
class ServiceFilesTest {
    private static final Path DEPLOY = Path.of("deploy");
    private static final Path FILE = Path.of("src", "dist", "conf", "member.properties");

    private final NodeConfig config = ClusterConfig.loadNode(FILE);
    private final Path volume = config.disk().directory().getParent();

    @Test
    void systemdKeepsTheDirectoryAndRestartsAfterAllButARefusal() throws IOException {
        final List<String> unit = Files.readAllLines(DEPLOY.resolve("quorate.service"));

        assertTrue(unit.containsAll(List.of(
                "StateDirectory=" + Path.of("/var/lib").relativize(volume),
                "ExecStart=/opt/quorate/bin/quorate node /etc/quorate/" + FILE.getFileName(),
                "Restart=on-failure", "RestartPreventExitStatus=" + ExitCode.BAD_INPUT)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/Dockerfile", "../docs/operate/install.md"})
    void dockerIsGivenTheNamePortsAndVolumeOfTheFileAndStartsAfterAReboot(final String file)
            throws IOException {
        final String text = Files.readString(Path.of(file))
                .replaceAll("(?s).*(docker run .*?member\\.properties).*", "$1");
        final String[] own = config.members().get(config.memberId() - 1).address().split(":", 2);
        final String metrics = ConfigFileReader.value(FILE, Settings.METRICS_ADDRESS).orElseThrow()
                .split(":", 2)[1];

        assertEquals(List.of(), Stream.of("--hostname " + own[0], ":" + own[1] + "/udp",
                ":" + own[1] + "/tcp", "-p " + metrics + ":" + metrics, "-v quorate:" + volume,
                "--shm-size 1g", "--restart unless-stopped")
                .filter(words -> !text.contains(words)).toList());
    }
}
