package io.quorate.internal.sim.cluster;

import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.node.Clocks;
import io.quorate.node.NodeCounters;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The production node on a copy of a member's disk, at an address that only its own file has. It
 * sends as that member. Nothing arrives there, and it breaks a rule if anything is sent there.
 */
public final class ClonedProcess {
    private final SimulationContext sim;
    private final NodeAgent agent;
    private boolean isEnded;

    /** Copies the disk of a member that runs, and starts on the copy. */
    public ClonedProcess(final SimulationContext sim, final SimulatedNode original,
            final long seed) {
        this.sim = sim;
        final SimulatedAddresses addresses = sim.network.addresses;
        final int host = addresses.newHost();
        sim.network.forbid(host);
        final Storage copy = original.stored().copyToMemory();
        final NodeDescription clone = new NodeDescription(
                withoutMembers(sim.settings.raft(original.id(), seed)), sim.ingress, copy,
                new Wire(sim, original), new Idle(),
                new Clocks(sim.time::nowNs, () -> sim.time.nowNs() / RunParameters.MILLIS),
                NodeCounters.inMemory());
        clone.peers = addresses.file(original.id()).stream()
                .map(peer -> peer.id() == original.id()
                        ? new Peer(peer.id(), addresses.ofHost(host)) : peer).toList();
        agent = new NodeAgent(clone);
        run();
    }

    /** Returns the settings without members, as the copied log already names the members. */
    private static RaftConfig withoutMembers(final RaftConfig config) {
        return RaftConfig.of(config.clusterId(), config.self(), Configuration.EMPTY,
                config.heartbeatNs(), config.electionTimeoutNsMin(), config.electionTimeoutNsMax(),
                config.seed()).with(config.detection());
    }

    private void run() {
        if (!isEnded) {
            agent.doWork();
            sim.time.after(sim.cluster.heartbeatNs() / 2, this::run);
        }
    }

    /** Stops the process. */
    public void end() {
        isEnded = true;
        agent.onClose();
    }

    /** Nobody asks a clone, so its state does not matter. */
    private static final class Idle implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public void beginRestore() {
            // it has no state
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            // likewise
        }
    }

    /** Sends over the links of the original, and receives nothing. */
    private static final class Wire extends SimulatedTransport {
        Wire(final SimulationContext sim, final SimulatedNode original) {
            super(sim, original);
        }

        /** Sends a clone's message, unseen by the checkers; always returns true. */
        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            if (hosts.containsKey(to)) {
                sim.network.carry(node, to, message,
                        frame(hosts.get(to), message, body, offset, length), body != null);
            }
            return true;
        }
    }
}
