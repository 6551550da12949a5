package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Quorate;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.NodeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hosts of docs/operate on this one machine: each is a directory, two ports and at most
 * one process. It runs the page's lines as they are written, and stands in for systemd.
 */
final class PageHosts implements AutoCloseable {
    private static final List<String> NAMES = List.of("alpha", "beta", "gamma", "delta", "epsilon");
    private static final String FILE = "member.properties";
    private static final String FOR_A_BUSY_HOST = """
            storage = mapped
            segment = 4MiB
            heartbeat = 100ms
            election-timeout = 2s..4s
            """;
    private static final String REMOTE_TOOLS = "scp() { cp \"$@\"; }; rsync() { cp \"$@\"; }; ";
    private static final Pattern PATH =
            Pattern.compile("(?:([a-z]+):)?(/etc/quorate|/var/lib/quorate)");

    private final Path home;
    private final long clusterId;
    private final List<Integer> ports = FreePorts.find(2 * NAMES.size());
    private final Set<String> enabled = new HashSet<>(NAMES.subList(0, 3));
    private final Map<String, Process> processes = new HashMap<>();

    /** Installs the folders of the page's {@code init} on the first three hosts. */
    PageHosts(final Path home) throws IOException {
        this.home = home;
        for (final String host : NAMES) {
            Files.createDirectories(etc(host));
            Files.createDirectories(directory(host).getParent());
        }
        OperationsPage.init("alpha", home.resolve("cluster"));
        for (final String host : enabled) {
            Files.move(home.resolve("cluster", "member-" + (NAMES.indexOf(host) + 1)), etc(host),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        clusterId = NodeConfig.load(etc("alpha").resolve(FILE)).clusterId();
    }

    /** Gives member 4 on delta a key, and adds it to all lists. */
    void addKeyOfDelta() {
        final String line = Run.of("keygen", etc("delta").resolve("member.key").toString(),
                "member", "4", "--name", "member4").out().strip();
        each().forEach(host -> assertEquals(0, type(host, "echo " + line + " >> keys").code()));
        assertEquals(0, type("delta", "scp alpha:/etc/quorate/keys .").code());
    }

    private Path etc(final String host) {
        return home.resolve(host).resolve("etc/quorate");
    }

    Path directory(final String host) {
        return home.resolve(host).resolve("var/lib/quorate/member");
    }

    /** The hosts whose service is enabled, which is what the page means by "each". */
    List<String> each() {
        return NAMES.stream().filter(enabled::contains).toList();
    }

    List<String> running() {
        return NAMES.stream().filter(processes::containsKey).toList();
    }

    /** The host whose member leads; else any whose member runs. */
    Optional<String> leader() {
        return running().stream()
                .filter(host -> Http.get(metricsPort(host), "/metrics").body()
                        .matches("(?s).*\nquorate_leading\\{[^}]*} 1\n.*"))
                .findFirst().or(() -> running().stream().findFirst());
    }

    // ---- names on the page, and what they are here ----------------------------------------------

    private String address(final String host) {
        return "127.0.0.1:" + ports.get(NAMES.indexOf(host));
    }

    private int metricsPort(final String host) {
        return ports.get(NAMES.size() + NAMES.indexOf(host));
    }

    private String withLocalPaths(final String host, final String text) {
        return PATH.matcher(text)
                .replaceAll(path -> home.resolve(Objects.toString(path.group(1), host)) + "$2")
                .replace("localhost:8001", "127.0.0.1:" + metricsPort(host));
    }

    private String withLocalAddresses(final String text) {
        return NAMES.stream().reduce(text, (so, host) -> so.replace(host + ":9001", address(host)));
    }

    private String asOnThePage(final String host, final String printed) {
        return NAMES.stream().reduce(printed, (so, any) -> so.replace(address(any), any + ":9001"))
                .replace(etc(host) + "/", "").replace(Quorate.version(), "0.1.0")
                .replace("cluster " + clusterId, "cluster 1");
    }

    /** A copy of the host's file as it is now, with this machine's addresses and paths. */
    Path file(final String host) {
        try {
            final String text = Files.readString(etc(host).resolve(FILE));
            return Files.writeString(Files.createTempFile(home, host, ".properties"),
                    withLocalAddresses(withLocalPaths(host, text))
                            .replace("${here}", etc(host).toString())
                            + FOR_A_BUSY_HOST);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // ---- commands -------------------------------------------------------------------------------

    /** Runs a line of the page, and returns the result of its last command that ran. */
    Run type(final String host, final String line) {
        if (line.endsWith(" || true")) {
            final Run failed = type(host, line.replace(" || true", ""));
            return new Run(0, failed.out(), failed.err());
        }
        final String[] commands = line.split(" && ", 2);
        final Run first = run(host, commands[0].replace("sudo -u quorate ", ""));
        return first.code() == 0 && commands.length > 1 ? type(host, commands[1])
                : new Run(first.code(), asOnThePage(host, first.out()),
                        asOnThePage(host, first.err()));
    }

    private Run run(final String host, final String command) {
        if (command.startsWith("systemctl ")) {
            systemctl(host, command.replaceAll("^systemctl | quorate$", ""));
            return new Run(0, "", "");
        }
        if (command.startsWith("quorate ")) {
            return Run.of(Stream.of(withLocalAddresses(command).split(" ")).skip(1)
                    .map(word -> word.equals(FILE) ? file(host).toString()
                            : word.matches("[a-z]+\\.[a-z]+") ? etc(host).resolve(word).toString()
                            : withLocalPaths(host, word))
                    .toArray(String[]::new));
        }
        final ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", REMOTE_TOOLS + withLocalPaths(host, command));
        shell.environment().put("no_proxy", "127.0.0.1");
        try {
            final Process process =
                    shell.directory(etc(host).toFile()).redirectErrorStream(true).start();
            final String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
            return new Run(OperatedCluster.awaitEnd(process), printed, "");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void systemctl(final String host, final String action) {
        switch (action) {
            case "start" -> start(host);
            case "stop" -> stop(host);
            case "restart" -> {
                stop(host);
                start(host);
            }
            case "enable --now" -> {
                enabled.add(host);
                start(host);
            }
            case "disable --now" -> {
                enabled.remove(host);
                stop(host);
            }
            default -> throw new AssertionError("this test knows no systemctl " + action);
        }
    }

    // ---- processes ------------------------------------------------------------------------------

    void start(final String host) {
        processes.computeIfAbsent(host,
                stopped -> OperatedCluster.launch(file(host), home.resolve(host + ".log")));
    }

    private void stop(final String host) {
        if (processes.containsKey(host)) {
            processes.get(host).destroy();
            assertEquals(0, awaitEnd(host), "the exit code of the member on " + host);
        }
    }

    void kill(final String host) {
        assertTrue(processes.get(host).isAlive(), "the member on " + host + " has ended by itself");
        processes.get(host).destroyForcibly();
        awaitEnd(host);
    }

    int awaitEnd(final String host) {
        return OperatedCluster.awaitEnd(processes.remove(host));
    }

    /** Waits until each member that runs has started. */
    void awaitAnswers() {
        awaitEach("/live");
    }

    /** Waits until each member that runs has a leader and has caught up. */
    void awaitReady() {
        awaitEach("/ready");
    }

    private void awaitEach(final String probe) {
        running().forEach(host -> Eventually.until(probe + " on " + host, () -> {
            assertTrue(processes.get(host).isAlive(), "the member on " + host + " has ended");
            return Http.get(metricsPort(host), probe).status() == 200;
        }));
    }

    @Override
    public void close() {
        processes.values().forEach(process -> OperatedCluster.awaitEnd(process.destroyForcibly()));
    }
}
