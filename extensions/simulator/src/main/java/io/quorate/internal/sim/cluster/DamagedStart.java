package io.quorate.internal.sim.cluster;

import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.raft.RepairInquiry;
import io.quorate.internal.sim.disk.DiskContent;
import io.quorate.port.TransportFactory.Peer;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** The start of a member that finds its data damaged: it runs the production inquiry. */
public final class DamagedStart {
    private final SimulatedNode node;
    private final SimulatedTransport wire;
    private final RepairInquiry inquiry;
    private final Consumer<RepairInquiry> onRestorable;
    private final long heartbeatNs;

    /**
     * Keeps a member that is down from starting, until another says that it can restore it.
     *
     * @param onRestorable gets the answered inquiry, just before the member may start again
     */
    public DamagedStart(final SimulatedNode node, final int number,
            final Consumer<RepairInquiry> onRestorable) {
        final RaftConfig config = node.config();
        final DiskContent disk = node.stored();
        final List<Peer> others = node.sim().network.addresses.file(node.id()).stream()
                .filter(peer -> peer.id() != node.id()).toList();
        this.node = node;
        this.onRestorable = onRestorable;
        heartbeatNs = config.heartbeatNs();
        wire = new SimulatedTransport(node.sim(), node);
        wire.peers(others);
        inquiry = new RepairInquiry(config, others.stream().map(Peer::id).toList(), disk.identity,
                disk.hardState.term(), number);
    }

    /** Begins to ask. */
    public void begin() {
        node.damagedStart = this;
        node.crashPoints().forget();
        ask();
    }

    private void ask() {
        if (inquiry.restorer() == 0) {
            inquiry.ask(wire);
            node.sim().time.after(heartbeatNs, this::ask);
        }
    }

    void deliver(final byte[] frame) {
        inquiry.onFrame(new UnsafeBuffer(frame), SimulatedTransport.FRAME_OFFSET,
                frame.length - SimulatedTransport.FRAME_OFFSET);
        if (inquiry.restorer() != 0) {
            node.damagedStart = null;
            onRestorable.accept(inquiry);
        }
    }
}
