package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.config.SettingsFile;
import io.quorate.node.NodeConfig;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The unit for systemd and the line for Docker, held against the file that they start. */
class ServiceFilesTest {
    private static final Path DEPLOY = Path.of("deploy");

    private Path member;
    private NodeConfig config;
    private Path volume;

    @BeforeEach
    void initAsTheGuideDoes(@TempDir final Path home) throws IOException {
        OperationsPage.init("alpha", home.resolve("cluster"));
        member = home.resolve("cluster/member-1/member.properties");
        config = NodeConfig.load(member);
        volume = config.disk().directory().getParent();
    }

    @Test
    void theAnnotatedFileHasTheSettingsOfInit() {
        final Map<String, String> annotated =
                SettingsFile.read(Path.of("src", "dist", "conf", "member.properties")).texts();
        annotated.put("cluster.id", Long.toString(config.clusterId()));

        assertEquals(SettingsFile.read(member).texts(), annotated);
    }

    @Test
    void systemdKeepsTheDirectoryAndRestartsAfterAllButARefusal() throws IOException {
        final List<String> unit = Files.readAllLines(DEPLOY.resolve("quorate.service"));

        assertTrue(unit.containsAll(List.of(
                "StateDirectory=" + Path.of("/var/lib").relativize(volume),
                "ExecStart=/opt/quorate/bin/quorate node /etc/quorate/" + member.getFileName(),
                "Restart=on-failure", "RestartPreventExitStatus=" + ExitCode.BAD_INPUT)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/Dockerfile", "../docs/operate/install.md"})
    void dockerIsGivenTheNamePortsAndVolumeOfTheFileAndStartsAfterAReboot(final String file)
            throws IOException {
        final String text = Files.readString(Path.of(file))
                .replaceAll("(?s).*(docker run .*?member\\.properties).*", "$1");
        final String[] own = config.members().get(config.memberId() - 1).address().split(":", 2);
        final String metrics = SettingsFile.read(member).get(Settings.METRICS_ADDRESS)
                .orElseThrow().split(":", 2)[1];

        assertEquals(List.of(), Stream.of("--hostname " + own[0], ":" + own[1] + "/udp",
                ":" + own[1] + "/tcp", "-p " + metrics + ":" + metrics, "-v quorate:" + volume,
                "--shm-size 1g", "--restart unless-stopped")
                .filter(words -> !text.contains(words)).toList());
    }
}
