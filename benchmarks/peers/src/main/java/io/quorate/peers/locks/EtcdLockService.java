package io.quorate.peers.locks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.etcd.EtcdMessages;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.peers.locks.LockService.LockClient;
import io.quorate.port.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Three processes of etcd, and clients of its leader. They use its lock service, which runs the
 * mutex of etcd's {@code concurrency} package in the member.
 */
final class EtcdLockService implements LockService {
    private static final ScheduledExecutorService KEEP_ALIVES =
            Executors.newSingleThreadScheduledExecutor(task -> {
                final Thread thread = new Thread(task, "etcd's keep-alives");
                thread.setDaemon(true);
                return thread;
            });

    private final EtcdPeer cluster;

    /** Starts the members, and waits for a leader. */
    EtcdLockService(final Path directory) {
        cluster = new EtcdPeer(new PeerSetup(Durability.PAGE_CACHE, 32, 1, 50, 500, true,
                directory));
    }

    /** Connects to the member at that port. */
    static LockClient connect(final String port) {
        return new Client(port, SESSION_SECONDS);
    }

    @Override
    public String address() {
        return Integer.toString(cluster.leadersPort());
    }

    @Override
    public List<ProcessHandle> members() {
        return cluster.nodeProcesses();
    }

    @Override
    public AutoCloseable idleClients(final int count) {
        final List<Client> clients = IntStream.range(0, count)
                .mapToObj(i -> new Client(address(), IDLE_SESSION_SECONDS).watch("config/" + i))
                .toList();
        return () -> clients.forEach(Client::close);
    }

    @Override
    public void close() {
        cluster.close();
    }

    /** Encodes a protobuf message from numbers and byte arrays, as fields 1, 2 and so on. */
    private static byte[] message(final Object... fields) {
        final UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < fields.length; i++) {
            message.addField(i + 1, (fields[i] instanceof byte[] bytes
                    ? Field.newBuilder().addLengthDelimited(ByteString.copyFrom(bytes))
                    : Field.newBuilder().addVarint((Long) fields[i])).build());
        }
        return message.build().toByteArray();
    }

    private static final class Client implements LockClient, StreamObserver<byte[]> {
        private static final byte[] NAME = "lock".getBytes(US_ASCII);
        private static final MethodDescriptor<byte[], byte[]> LOCK =
                EtcdMessages.call("v3lockpb.Lock/Lock");
        private static final MethodDescriptor<byte[], byte[]> UNLOCK =
                EtcdMessages.call("v3lockpb.Lock/Unlock");
        private static final String KEEP_ALIVE = "etcdserverpb.Lease/LeaseKeepAlive";
        private static final int AFTER_HEADER = 2;       // a lease's id, or a lock's key

        private final ManagedChannel channel;
        private final long lease;
        private final Future<?> keepAlives;
        private volatile boolean hasStreamFailed;
        private StreamObserver<byte[]> renewals;
        private byte[] key;

        Client(final String port, final long seconds) {
            channel = NettyChannelBuilder.forTarget("127.0.0.1:" + port).usePlaintext()
                    .directExecutor().build();
            renewals = open(KEEP_ALIVE);
            commit();                            // a JVM's first call can outlast the lease
            lease = EtcdMessages.number(ask(EtcdMessages.call("etcdserverpb.Lease/LeaseGrant"),
                    message(seconds)), AFTER_HEADER);
            final long periodMs = TimeUnit.SECONDS.toMillis(seconds) / 3;
            keepAlives = KEEP_ALIVES.scheduleAtFixedRate(this::renewLease, 0, periodMs,
                    TimeUnit.MILLISECONDS);
        }

        private void renewLease() {
            if (hasStreamFailed) {
                hasStreamFailed = false;
                renewals = open(KEEP_ALIVE);
            }
            renewals.onNext(message(lease));
        }

        Client watch(final String watched) {
            open("etcdserverpb.Watch/Watch").onNext(
                    message((Object) message((Object) watched.getBytes(US_ASCII))));
            return this;
        }

        private StreamObserver<byte[]> open(final String name) {
            return ClientCalls.asyncBidiStreamingCall(channel.newCall(EtcdMessages.call(name)
                    .toBuilder().setType(MethodDescriptor.MethodType.BIDI_STREAMING).build(),
                    CallOptions.DEFAULT), this);
        }

        private byte[] ask(final MethodDescriptor<byte[], byte[]> call, final byte[] question) {
            return ClientCalls.blockingUnaryCall(channel, call, CallOptions.DEFAULT, question);
        }

        @Override
        public void lock() {
            key = EtcdMessages.bytes(ask(LOCK, message(NAME, lease)), AFTER_HEADER);
        }

        @Override
        public void unlock() {
            ask(UNLOCK, message((Object) key));
        }

        @Override
        public void commit() {
            ask(EtcdMessages.PUT, EtcdMessages.put("key".getBytes(US_ASCII), NAME));
        }

        @Override
        public void onNext(final byte[] answer) {
            // of a keep-alive, or that a watch has begun
        }

        @Override
        public void onError(final Throwable failure) {
            hasStreamFailed = true;
        }

        @Override
        public void onCompleted() {
            // etcd ends no stream by itself
        }

        @Override
        public void close() {
            keepAlives.cancel(false);
            channel.shutdownNow();
        }
    }
}
