package io.quorate.peers.aeron;

import io.aeron.driver.MediaDriver;
import io.quorate.peers.PeerConfig;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The process of one member of Aeron Cluster, with a media driver of its own. */
final class MemberMain {
    private MemberMain() {
    }

    /** The arguments to pass to {@link #main}. */
    static List<String> arguments(final PeerConfig config, final AeronThreadingLayout layout,
            final int node, final List<Integer> ports, final String driverDirectory) {
        return Stream.of(config.durability().label(), config.payload(), config.window(),
                config.heartbeatMs(), config.electionTimeoutMs(), config.keepsLog(),
                config.directory(), node,
                ports.stream().map(String::valueOf).collect(Collectors.joining(",")),
                driverDirectory, layout.label(), config.links().label()).map(String::valueOf)
                .toList();
    }

    /** The file in which a member's process publishes the state of its service. */
    static ServiceStatusCounters state(final PeerConfig config, final int node) {
        return ServiceStatusCounters.in(config.directory().resolve("node-" + node + ".state"));
    }

    /** Runs the member until the process is killed. */
    public static void main(final String[] words) {
        final PeerConfig config = new PeerConfig(Durability.ofLabel(words[0]),
                Integer.parseInt(words[1]), Integer.parseInt(words[2]),
                Integer.parseInt(words[3]), Integer.parseInt(words[4]),
                Boolean.parseBoolean(words[5]), Path.of(words[6]), Links.ofLabel(words[11]));
        final int node = Integer.parseInt(words[7]);
        final List<Integer> ports = Stream.of(words[8].split(",")).map(Integer::valueOf).toList();
        final AeronThreadingLayout layout = AeronThreadingLayout.of(words[10]);
        final MediaDriver driver = MediaDriver.launch(
                MediaDriverSettings.ofMembers(config, layout).aeronDirectoryName(words[9]));
        new AeronMember(config, node, driver, ports, state(config, node),
                layout.isOneThread() ? new SharedAgentThread(driver, layout, "member") : null)
                .start();
        while (true) {
            LockSupport.park();
        }
    }
}
