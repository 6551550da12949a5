package io.quorate.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QueryFailedException;
import io.quorate.client.QuorateClient;
import io.quorate.node.LocalCluster;
import io.quorate.port.SnapshotView;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A typed client and a typed state machine, over a running member. */
class TypedCommandsTest {
    interface Order<T> extends Command<T> {
    }

    record Put(String job) implements Order<Long> {
    }

    record Take(String worker) implements Command<Optional<String>> {
    }

    record Clear() implements Command<Void> {
    }

    record Leak() implements Command<String> {
    }

    record Forgotten() implements Command<Void> {
    }

    @StoredAs("Put")
    record NewerPut(String job, int priority) implements Command<Long> {
    }

    record All() implements Query<List<String>> {
    }

    record Broken() implements Query<Long> {
    }

    record Duplicate(String job, int place) {
    }

    record State(List<String> jobs) {
    }

    private static final class Jobs extends TypedStateMachine {
        private List<String> jobs = new ArrayList<>();

        Jobs(final Codec codec) {
            super(codec);
            onCommand(Put.class, this::apply);
            onCommand(Take.class, this::apply);
            onCommand(Clear.class, clear -> null);
            onCommand(Leak.class, leak -> "half a pair: \uD83D");
            onQuery(All.class, all -> jobs);
            onQuery(Broken.class, broken -> {
                throw new IOException("no such table");
            });
            onSnapshot(State.class, () -> new State(jobs), state -> jobs = state.jobs());
        }

        private long apply(final Put put) {
            if (jobs.contains(put.job())) {
                throw new RefusedException(new Duplicate(put.job(), jobs.indexOf(put.job())));
            }
            jobs.add(put.job());
            return index();
        }

        private Optional<String> apply(final Take take) {
            if (take.worker().isEmpty()) {
                throw new RefusedException("a worker needs a name");
            }
            return jobs.isEmpty() ? Optional.empty() : Optional.of(jobs.remove(0));
        }
    }

    private LocalCluster cluster;
    private TypedClient client;

    private TypedClient connect(final Codec codec) {
        cluster = LocalCluster.launch(1, id -> new Jobs(codec));
        client = TypedClient.of(QuorateClient.of(cluster), codec);
        return client;
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            client.close();
            cluster.close();
        }
    }

    static <T extends Throwable> T failure(final Class<T> type, final String words,
            final CompletableFuture<?> call) {
        final T cause = assertInstanceOf(type,
                assertThrows(CompletionException.class, call::join).getCause());
        assertTrue(cause.getMessage().contains(words), cause::getMessage);
        return cause;
    }

    @Test
    void commandsAndQueriesAreAnsweredWithTheirOwnTypes() {
        final long index = connect(Codec.records()).submit(new Put("a")).join();

        assertTrue(client.submit(new Put("b")).join() > index);
        assertEquals(List.of("a", "b"), client.read(new All()).join());
        assertEquals(Optional.of("a"), client.submit(new Take("worker-1")).join());
        assertNull(client.submit(new Clear()).join());
    }

    @Test
    void commandsKeepTheirOrderWhileNewOnesAreChecked() {
        connect(Codec.records()).submit(new Put("first")).join();
        final List<CompletableFuture<Optional<String>>> taken = new ArrayList<>();
        final List<CompletableFuture<?>> others = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            taken.add(client.submit(new Take("worker")));
            others.add(client.submit(new Forgotten()).exceptionally(refused -> null));
            others.add(client.submit(new Put("job " + i)));
        }

        others.forEach(CompletableFuture::join);
        for (int i = 0; i < 100; i++) {
            assertEquals(Optional.of(i == 0 ? "first" : "job " + (i - 1)), taken.get(i).join());
        }
    }

    @Test
    void aRefusalReachesTheClientWithItsReasonAndTheMemberGoesOn() {
        connect(Codec.records()).submit(new Put("a")).join();

        final RefusedException twice =
                failure(RefusedException.class, "job=a", client.submit(new Put("a")));
        final RefusedException nameless =
                failure(RefusedException.class, "needs a name", client.submit(new Take("")));

        assertEquals(Optional.of(new Duplicate("a", 0)), twice.reason(Duplicate.class));
        assertEquals(Optional.empty(), twice.reason(String.class));
        assertEquals(Optional.of("a worker needs a name"), nameless.reason(String.class));
        assertEquals(List.of("a"), client.read(new All()).join());
    }

    @Test
    void aCommandOrFieldThatTheMemberLacksNeverReachesTheLog() {
        connect(Codec.records()).submit(new NewerPut("a", 0)).join();

        failure(CodecException.class, "no handler for Forgotten", client.submit(new Forgotten()));
        failure(CodecException.class, "no field priority", client.submit(new NewerPut("b", 1)));

        assertEquals(List.of("a"), client.read(new All()).join());
    }

    @Test
    void untypedBytesAFailedQueryAndAReplyThatCannotBeEncodedStopNoMember() {
        connect(Codec.records());

        assertTrue(client.untyped().submit(new byte[9]).join().text().contains("no typed call"));
        failure(QueryFailedException.class, "no such table", client.read(new Broken()));
        failure(CodecException.class, "Leak was executed, but", client.submit(new Leak()));

        assertEquals(List.of(), client.read(new All()).join());
    }

    /** Refusing it instead would let this member differ from a newer one, which executes it. */
    @Test
    void aCommittedCommandThatAMemberCannotReadStopsIt() {
        final byte[] unchecked = TypedClient.bytesOf(new Forgotten(), Codec.records());
        final Jobs jobs = new Jobs(Codec.records());

        final CodecException failure = assertThrows(CodecException.class, () -> jobs.apply(1,
                new UnsafeBuffer(unchecked), 0, unchecked.length, new ExpandableArrayBuffer()));

        assertTrue(failure.getMessage().contains("update this member"), failure::getMessage);
    }

    @Test
    void anotherSerializerFits() {
        final Codec text = new Codec() {
            @Override
            public byte[] encode(final Object value, final Type type) {
                return (value instanceof Put put ? put.job() : value.toString()).getBytes(UTF_8);
            }

            @Override
            public Object decode(final byte[] bytes, final Type type) {
                final String read = new String(bytes, UTF_8);
                return type == Put.class ? new Put(read) : Long.valueOf(read);
            }
        };

        assertTrue(connect(text).submit(new Put("a")).join() > 0);
    }

    @Test
    void aCallbackCannotWaitForTheClientsOwnThread() {
        final CompletableFuture<Throwable> seen = new CompletableFuture<>();
        connect(Codec.records()).untyped().submit(new byte[1], reply -> seen.complete(
                assertThrows(RuntimeException.class, () -> client.submit(new Put("a")).join())));

        Await.until("the callback", seen::isDone);
        assertInstanceOf(IllegalStateException.class, seen.join());
    }

    @Test
    void aStateMachineThatCouldNotRestoreItsOwnSnapshotsIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> new TypedStateMachine(Codec.records()) {
            @Override
            public SnapshotView snapshot() {
                return SnapshotView.of(new UnsafeBuffer(new byte[1]));
            }
        });
    }

    @Test
    void aStateOfManyPiecesComesBackFromItsSnapshot() {
        final Jobs before = new Jobs(Codec.records());
        final Jobs after = new Jobs(Codec.records());
        final List<String> jobs = IntStream.range(0, 20_000).mapToObj(i -> "job " + i).toList();
        before.jobs.addAll(jobs);
        int slices = 1;

        try (SnapshotView view = before.snapshot()) {
            before.jobs.clear();
            after.beginRestore();
            while (!view.write(after::restore, 1 << 16)) {
                slices++;
            }
        }

        assertEquals(3, slices);
        assertEquals(jobs, after.jobs);
    }
}
