package io.quorate.internal.sim.cluster;

import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.wire.Message;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Decides which {@link Build} a process is. Each is today's code. The old build is behind the wire
 * of an older version: it names that as its newest, drops newer frames, and founds its clusters
 * with it. It refuses a disk with the mark of a newer version, so such a member starts as the next.
 */
public final class OldBuildSimulator {
    /** The builds that a cluster goes through, in their order. */
    public enum Build {
        /** Knows only an old wire version. */
        OLD,
        /** Knows the newest version, and keeps the old one until an operator upgrades. */
        NEXT,
        /** Upgrades a log below the baseline version as soon as it leads. */
        TODAY
    }

    private static final int VERSION_AT = 4;             // both in the header of a message
    private static final int NEWEST_VERSION_AT = 8;

    private final Map<Integer, Build> installed = new HashMap<>();       // by id: at the next start
    private final Map<Integer, Build> running = new HashMap<>();
    private int oldVersion = Message.VERSION;

    /** Sets the newest wire version of the old build; no member may have started yet. */
    public void oldVersion(final int version) {
        oldVersion = version;
    }

    public int oldVersion() {
        return oldVersion;
    }

    /** Whether that build would open the member's disk. */
    public boolean opens(final Build build, final SimulatedNode node) {
        return build != Build.OLD || node.stored().hardState.version() <= oldVersion;
    }

    /** The newest wire version of the member's present process, or of its last one. */
    public int versionOf(final SimulatedNode node) {
        return isOld(node) ? oldVersion : Message.NEWEST_VERSION;
    }

    /** Sets the build that the member runs from its next start on. */
    public void install(final SimulatedNode node, final Build build) {
        installed.put(node.id(), build);
    }

    /** The build of the member's present process, or of its last one. */
    public Build of(final SimulatedNode node) {
        return running.getOrDefault(node.id(), Build.TODAY);
    }

    public boolean isOld(final SimulatedNode node) {
        return of(node) == Build.OLD;
    }

    /** Decides the build of a starting process, and returns the transport for it. */
    Transport start(final SimulatedNode node, final Transport wire) {
        final Build build = installed.getOrDefault(node.id(), Build.TODAY);
        running.put(node.id(), opens(build, node) ? build : Build.NEXT);
        return isOld(node) ? new OldWire(wire) : wire;
    }

    /** Makes an earlier build write its versions. Call it once the node's agent exists. */
    void onStarted(final SimulatedNode node, final NodeAgent agent) {
        if (of(node) != Build.TODAY) {
            agent.raft().upgrade().actAsBuild(oldVersion, versionOf(node));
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
