package io.quorate.peers.jraft;

import com.alipay.sofa.jraft.RouteTable;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import io.quorate.peers.adapter.AnswerReorderBuffer;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.PeerSetup;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.agrona.collections.LongArrayList;

/**
 * Sends commands to the {@link CommandProcessor} of the leader that the {@link RouteTable} names.
 * Those that are sent between two polls share a request. A request that fails is not repeated, and
 * makes a second thread look for the leader until a request succeeds again.
 */
final class JRaftClient implements AutoCloseable {
    private static final int BATCH_COMMANDS = 100;       // these two are RheaKV's defaults
    private static final int BATCH_BYTES = 32_768;
    private static final int REFRESH_EVERY_MS = 10;

    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final AnswerReorderBuffer order = new AnswerReorderBuffer();
    private final LongArrayList numbers = new LongArrayList();       // of the commands in the batch
    private final RouteTable routes = RouteTable.getInstance();
    private final CliClientServiceImpl service = new CliClientServiceImpl();
    private final ScheduledExecutorService finder = Executors.newSingleThreadScheduledExecutor();
    private final ByteBuffer batch;
    private final int requestMs;
    private final int refreshMs;
    private final boolean expectsLoss;
    private volatile boolean isLeaderInDoubt;
    private volatile boolean hasLostCommands;

    @SuppressWarnings("FutureReturnValueIgnored")        // the task runs until it is shut down
    JRaftClient(final PeerSetup config, final Configuration members) {
        final Map<String, String> timeouts = JRaftTimeouts.TIMEOUTS.of(config);
        requestMs = Integer.parseInt(timeouts.get(JRaftTimeouts.REQUEST));
        refreshMs = Integer.parseInt(timeouts.get(JRaftTimeouts.REFRESH));
        expectsLoss = config.keepsLog();
        batch = ByteBuffer.allocate(BATCH_BYTES + Integer.BYTES + config.payload());
        final CliOptions options = new CliOptions();
        options.setRpcConnectTimeoutMs(refreshMs);
        service.init(options);
        routes.updateConfiguration(JRaftMember.GROUP, members);
        ConditionWaiter.await("SOFAJRaft's client to find the leader", this::refreshLeader);
        finder.scheduleWithFixedDelay(() -> {
            if (isLeaderInDoubt) {
                refreshLeader();
            }
        }, 0, REFRESH_EVERY_MS, TimeUnit.MILLISECONDS);
    }

    /** Asks one member after the other, and returns whether one has named a leader. */
    private boolean refreshLeader() {
        try {
            return routes.refreshLeader(service, JRaftMember.GROUP, refreshMs).isOk();
        } catch (final TimeoutException e) {
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void send(final long number, final byte[] command) {
        order.onSend(number);
        numbers.addLong(number);
        batch.putInt(command.length).put(command);
        if (numbers.size() == BATCH_COMMANDS || batch.position() >= BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        final long[] sent = numbers.toLongArray();
        final byte[] request = Arrays.copyOf(batch.array(), batch.position());
        numbers.clear();
        batch.clear();
        try {
            service.getRpcClient().invokeAsync(routes.selectLeader(JRaftMember.GROUP).getEndpoint(),
                    request, (response, error) -> onOutcome(sent, Boolean.TRUE.equals(response)),
                    requestMs);
        } catch (final RemotingException e) {
            onOutcome(sent, false);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void onOutcome(final long[] sent, final boolean isApplied) {
        isLeaderInDoubt = !isApplied;
        if (isApplied) {
            Arrays.stream(sent).forEach(inbox::put);
        } else {
            hasLostCommands = true;
        }
    }

    void poll(final LongConsumer onAnswer) {
        if (!numbers.isEmpty()) {
            flush();
        }
        if (hasLostCommands && !expectsLoss) {
            throw new IllegalStateException("a request to SOFAJRaft failed although no node did");
        }
        if (hasLostCommands) {
            order.onLoss();
        }
        inbox.poll(number -> order.onAnswer(number, onAnswer));
    }

    String describe() {
        return "\n\n# client\nbatchSize=" + BATCH_COMMANDS + "\nmaxWriteBytes=" + BATCH_BYTES + "\n"
                + JRaftTimeouts.REQUEST + "=" + requestMs + "\n" + JRaftTimeouts.REFRESH + "="
                + refreshMs;
    }

    @Override
    public void close() {
        finder.shutdownNow();
        service.shutdown();
        routes.removeGroup(JRaftMember.GROUP);
    }
}
