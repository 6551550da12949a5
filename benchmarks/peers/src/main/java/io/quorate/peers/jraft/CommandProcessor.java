package io.quorate.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Serves a {@link JRaftClient} on a member's RPC server. A request is a batch of commands, each
 * after its length, and each becomes an entry of the log. The response says whether all were
 * applied.
 */
record CommandProcessor(Supplier<Node> node) implements RpcProcessor<byte[]> {
    @Override
    public void handleRequest(final RpcContext context, final byte[] request) {
        final List<ByteBuffer> commands = new ArrayList<>();
        final ByteBuffer batch = ByteBuffer.wrap(request);
        while (batch.hasRemaining()) {
            final byte[] command = new byte[batch.getInt()];
            batch.get(command);
            commands.add(ByteBuffer.wrap(command));
        }
        final Closure response = new Response(context, commands.size());
        final Node member = node.get();
        commands.forEach(command -> member.apply(new Task(command, response)));
    }

    @Override
    public String interest() {
        return byte[].class.getName();
    }

    /** Stays on the connection's thread, which keeps the order: {@code apply} only enqueues. */
    @Override
    public Executor executor() {
        return Runnable::run;
    }

    /** Responds once all commands of a batch are done. */
    private static final class Response implements Closure {
        private final RpcContext context;
        private final AtomicInteger pending;
        private volatile boolean hasFailed;

        Response(final RpcContext context, final int commands) {
            this.context = context;
            pending = new AtomicInteger(commands);
        }

        @Override
        public void run(final Status status) {
            if (!status.isOk()) {
                hasFailed = true;
            }
            if (pending.decrementAndGet() == 0) {
                context.sendResponse(!hasFailed);
            }
        }
    }
}
