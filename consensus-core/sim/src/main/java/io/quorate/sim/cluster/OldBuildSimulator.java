package io.quorate.sim.cluster;

import io.quorate.node.engine.NodeAgent;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.wire.Message;
import java.util.BitSet;
import org.agrona.DirectBuffer;

/**
 * Decides whether a process is an old build. An old build is today's code behind the wire of an
 * older version: it names that as its newest, drops newer frames, and founds its clusters with it.
 * It refuses a disk with the mark of a newer version, so such a member starts as a new build.
 */
public final class OldBuildSimulator {
    private static final int VERSION_AT = 4;             // both in the header of a message
    private static final int NEWEST_VERSION_AT = 8;

    private final BitSet installedOld = new BitSet();    // by id: for the next start
    private final BitSet runningOld = new BitSet();
    private int oldVersion = Message.VERSION;

    /** Sets the newest wire version of the old build; no member may have started yet. */
    public void oldVersion(final int version) {
        oldVersion = version;
    }

    /** Whether the old build would open the member's disk. */
    public boolean opensWithOld(final SimulatedNode node) {
        return node.stored().hardState.version() <= oldVersion;
    }

    /** The newest wire version of the member's present process, or of its last one. */
    public int versionOf(final SimulatedNode node) {
        return isOld(node) ? oldVersion : Message.NEWEST_VERSION;
    }

    /** Sets whether the member runs an old build from its next start on. */
    public void install(final SimulatedNode node, final boolean isOld) {
        installedOld.set(node.id(), isOld);
    }

    /** Whether the member's present process, or its last one, is an old build. */
    public boolean isOld(final SimulatedNode node) {
        return runningOld.get(node.id());
    }

    /** Decides whether a starting process is an old build, and returns the transport for it. */
    Transport start(final SimulatedNode node, final Transport wire) {
        runningOld.set(node.id(), installedOld.get(node.id()) && opensWithOld(node));
        return isOld(node) ? new OldWire(wire) : wire;
    }

    /**
     * Makes an old build behave like one: any cluster that it founds has its version. Call it once
     * the node's agent exists.
     */
    void onStarted(final SimulatedNode node, final NodeAgent agent) {
        if (isOld(node)) {
            agent.raft().upgrade().foundWithVersion(oldVersion);
        }
    }

    private final class OldWire extends ForwardingTransport {
        OldWire(final Transport wire) {
            super(wire);
        }

        @Override
        public boolean send(final int to, final Message message) {
            return transport.send(to, ofOldBuild(message));
        }

        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return transport.send(to, ofOldBuild(message), body, offset, length);
        }

        private Message ofOldBuild(final Message message) {
            message.buffer().putByte(NEWEST_VERSION_AT, (byte) oldVersion);
            return message;
        }

        @Override
        public int poll(final FrameHandler handler, final int limit) {
            return transport.poll((frame, offset, length) -> {
                if (length <= VERSION_AT || frame.getByte(offset + VERSION_AT) <= oldVersion) {
                    handler.onFrame(frame, offset, length);
                }
            }, limit);
        }
    }
}
