package io.quorate.peers;

import io.quorate.benchmarks.cli.HostsOptions;
import io.quorate.benchmarks.cli.SshHostLauncher;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.SshHosts.Traffic;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.results.Links;
import io.quorate.server.cli.BadInputException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;

/** Moves the nodes of a comparison to the hosts of {@code --hosts}. */
final class PeerHosts {
    private PeerHosts() {
    }

    /**
     * Prepares the hosts, runs the command again with them, and returns its exit code. Returns
     * nothing if there are no hosts, or if this JVM has them already.
     *
     * @param links what the user has typed as {@code --links}; null if nothing
     */
    static OptionalInt runIfNeeded(final HostsOptions hosts, final String links,
            final List<PeerKind> kinds, final CommandSpec command) {
        final boolean isSsh = Links.SSH.label().equals(links);
        if (hosts.count() == 0) {
            if (isSsh) {
                throw new BadInputException("--links ssh needs --hosts A,B,C");
            }
            return OptionalInt.empty();
        }
        if (hosts.count() != PeerCluster.NODES) {
            throw new BadInputException("each system has " + PeerCluster.NODES + " nodes, so"
                    + " --hosts must name " + PeerCluster.NODES + " hosts, not " + hosts.count());
        }
        if (links != null && !isSsh) {
            throw new BadInputException("--links " + links + " runs all nodes on this machine, so"
                    + " it cannot be combined with --hosts; remove one of the two");
        }
        if (SshHosts.isOnClient()) {
            SshHostLauncher.notesOn(SshHosts.givenFacts())
                    .forEach(note -> command.commandLine().getOut().println("note: " + note));
        }
        final boolean usesUdp = !kinds.stream().allMatch(PeerKind::isDeployedOverTcp);
        return SshHostLauncher.runIfNeeded(hosts, usesUdp ? Traffic.UDP_WITH_CLIENT : Traffic.TCP,
                Main.class, command.root().commandLine().getParseResult().originalArgs(),
                command.commandLine().getOut());
    }

    /** Returns the machines on which nodes run: the user's hosts, or else this one. */
    static List<Host> machines() {
        return !SshHosts.isOnClient() ? List.of(Host.LOOPBACK) : IntStream
                .rangeClosed(1, PeerCluster.NODES).mapToObj(id -> Host.ofMember(Links.SSH, id))
                .toList();
    }
}
