package io.quorate.peers.aeron;

import io.aeron.driver.MediaDriver;
import io.quorate.peers.adapter.JvmNodeProcess;
import io.quorate.peers.adapter.NodeStatus;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Links;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The process of one member of Aeron Cluster, with a media driver of its own. */
final class MemberMain {
    /** The file in a member's directory that describes its settings, once it has started. */
    static final String SETTINGS = "settings.txt";

    private MemberMain() {
    }

    /** Returns the arguments for {@link #main} that follow the status file. */
    static List<String> arguments(final PeerSetup config, final AeronThreadingLayout layout,
            final int node, final List<String> endpoints, final Path driverDirectory) {
        return Stream.of(config.durability().label(), config.payload(), config.window(),
                config.heartbeatMs(), config.electionTimeoutMs(), config.keepsLog(),
                config.links().label(), node, String.join(",", endpoints), driverDirectory,
                layout.label()).map(String::valueOf).toList();
    }

    /** Runs the member until the process is killed. Its directory is beside its status file. */
    public static void main(final String[] words) {
        JvmNodeProcess.haltIfMainFails();
        final Path status = Path.of(words[0]);
        final PeerSetup config = new PeerSetup(Durability.ofLabel(words[1]),
                Integer.parseInt(words[2]), Integer.parseInt(words[3]),
                Integer.parseInt(words[4]), Integer.parseInt(words[5]),
                Boolean.parseBoolean(words[6]), status.getParent(), Links.ofLabel(words[7]));
        final int node = Integer.parseInt(words[8]);
        final AeronThreadingLayout layout = AeronThreadingLayout.of(words[11]);
        final MediaDriver driver = MediaDriver.launch(
                AeronSettings.ofMembers(config, layout, Path.of(words[10])));
        final AeronMember member = new AeronMember(config, layout, node, driver,
                List.of(words[9].split(",")), NodeStatus.in(status),
                layout.isOneThread() ? new SharedAgentThread(driver, layout, "member") : null,
                false);
        member.start();
        AtomicFileWriter.replace(config.directory(node).resolve(SETTINGS),
                member.describeSettings());
        while (true) {
            LockSupport.park();
        }
    }
}
