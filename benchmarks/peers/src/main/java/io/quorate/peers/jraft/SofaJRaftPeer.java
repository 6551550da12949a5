package io.quorate.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.LocallyStartedPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * SOFAJRaft, submitted to by {@code Node.apply} in the leader's process. Its members reach each
 * other over its own RPC; the log is in RocksDB.
 */
public final class SofaJRaftPeer extends LocallyStartedPeer<JRaftMember> {
    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();

    /** Starts the members, and waits for a leader. */
    public SofaJRaftPeer(final PeerSetup config) {
        final List<String> endpoints = endpoints(config, 1);
        for (int node = 0; node < NODES; node++) {
            start(new JRaftMember(config, node, endpoints));
        }
        awaitLeader("SOFAJRaft");
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        final int leader = leader();
        if (leader < 0) {
            return false;
        }
        nodes.get(leader).apply(task(command, offset, length, inbox));
        return true;
    }

    /** Creates a task whose answer goes to that inbox. */
    static Task task(final DirectBuffer command, final int offset, final int length,
            final AnsweredCommandQueue inbox) {
        return new Task(ByteBuffer.wrap(bytes(command, offset, length)),
                new Answer(command.getLong(offset), inbox));
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        inbox.poll(onAnswer);
    }

    /** What is told when a command is done. */
    private record Answer(long number, AnsweredCommandQueue inbox) implements Closure {
        @Override
        public void run(final Status status) {
            if (status.isOk()) {
                inbox.put(number);
            }
        }
    }
}
