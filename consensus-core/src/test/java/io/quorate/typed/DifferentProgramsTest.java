package io.quorate.typed;

import static io.quorate.typed.TypedCommandsTest.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.operator.AdminClient;
import io.quorate.node.LocalCluster;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients and members whose programs differ: a bad call fails alone, and no member stops. */
class DifferentProgramsTest {
    record Deposit(int cents) implements Command<Long> {
        Deposit {
            if (cents < 0) {
                throw new IllegalArgumentException("a deposit is positive");
            }
        }
    }

    @StoredAs("Deposit")
    record NewerDeposit(long cents, Long fee) implements Command<Long> {
    }

    record Tag(List<String> tags) implements Command<Tag>, Query<Tag> {
    }

    interface Users {
        record Delete(long id) implements Command<String>, Query<String> {
        }
    }

    interface Invoices {
        record Delete(long id) implements Command<String>, Query<String> {
        }
    }

    interface Orders {
        record Delete(int id) implements Command<String> {
        }
    }

    private static final class Bank extends TypedStateMachine {
        private long sum;

        Bank(final Codec codec, final boolean isNewer) {
            super(codec);
            if (isNewer) {
                onCommand(NewerDeposit.class, deposit -> sum += deposit.cents());
            } else {
                onCommand(Deposit.class, deposit -> sum += deposit.cents());
            }
            onCommand(Tag.class, tag -> tag);
            onQuery(Tag.class, tag -> tag);
            onCommand(Users.Delete.class, delete -> "user " + delete.id());
            onQuery(Users.Delete.class, delete -> "user " + delete.id());
        }
    }

    /** A codec of the program's own, which passes its calls on. */
    private static final Codec BASE64 = new Codec() {
        @Override
        public byte[] encode(final Object value, final Type type) throws Exception {
            return Base64.getEncoder().encode(Codec.records().encode(value, type));
        }

        @Override
        public Object decode(final byte[] bytes, final Type type) throws Exception {
            return Codec.records().decode(Base64.getDecoder().decode(bytes), type);
        }
    };

    private LocalCluster cluster;
    private TypedClient client;

    private void launch(final int size, final Codec codec,
            final IntFunction<StateMachine> machines) {
        cluster = LocalCluster.launch(size, machines);
        client = TypedClient.of(QuorateClient.builder(1).responseTimeout(Duration.ofSeconds(10))
                .connect(IntStream.rangeClosed(1, size).boxed()
                        .collect(Collectors.toMap(id -> id, cluster::node))),
                codec);
    }

    private void launchOne() {
        launch(1, Codec.records(), id -> new Bank(Codec.records(), false));
    }

    @AfterEach
    void allMembersStillRun() {
        try (LocalCluster members = cluster) {
            client.close();
            for (int id = 1; id <= members.size(); id++) {
                assertNull(members.node(id).failure());
            }
        }
    }

    @Test
    void badValuesAmongGoodOnesFailAloneAndTheOthersKeepTheirOrder() {
        launchOne();
        client.submit(new NewerDeposit(1, null)).join();
        final List<CompletableFuture<Long>> calls = new ArrayList<>();

        for (int i = 0; i < 10; i++) {
            LongStream.of(1, -1, 1, 5_000_000_000L)
                    .forEach(cents -> calls.add(client.submit(new NewerDeposit(cents, null))));
        }

        for (int i = 0; i < calls.size(); i += 2) {
            assertEquals(2 + i / 2, calls.get(i).join());
            failure(CodecException.class,
                    i % 4 == 0 ? "is positive" : "does not fit", calls.get(i + 1));
        }
    }

    @Test
    void theLeaderRefusesWhatAnOlderClientSendsWithoutACheck() {
        launchOne();

        final byte[] unchecked =
                OldCalls.of(new NewerDeposit(1L << 40, null), Codec.records()).bytes();

        final List<Reply> replies = Stream.generate(() -> client.untyped().submit(unchecked))
                .limit(100).toList().stream().map(CompletableFuture::join).toList();

        replies.forEach(reply -> assertTrue(reply.text().contains("does not fit"), reply::text));
        assertTrue(replies.get(99).index() - replies.get(0).index() < 110, "none is sent again");
        assertEquals(Outcome.REFUSED, cluster.call(unchecked, Await.TIMEOUT).outcome());
    }

    @Test
    void anErrorInTheLeadersCodecFailsOneCall() {
        final AtomicBoolean isBroken = new AtomicBoolean();
        launch(1, BASE64, id -> new Bank(new Codec() {
            @Override
            public byte[] encode(final Object value, final Type type) throws Exception {
                return BASE64.encode(value, type);
            }

            @Override
            public Object decode(final byte[] bytes, final Type type) throws Exception {
                return isBroken.get() ? new byte[Integer.MAX_VALUE] : BASE64.decode(bytes, type);
            }
        }, false));
        client.submit(new Deposit(1)).join();

        isBroken.set(true);

        failure(CodecException.class, "OutOfMemoryError", client.submit(new Deposit(1)));
    }

    @Test
    void aMemberWhoseCheckFailsHasNotAgreed() {
        launch(3, BASE64, id -> new ForwardingStateMachine(new Bank(BASE64, false)) {
            @Override
            public int query(final DirectBuffer query, final int offset, final int length,
                    final MutableDirectBuffer reply) {
                assertNotEquals(3, id, "a broken check");
                return super.query(query, offset, length, reply);
            }
        });

        failure(RuntimeException.class, "a broken check", client.submit(new Deposit(1)));
    }

    @Test
    void whatOneFollowerCannotReadIsNotSubmitted() {
        launch(3, Codec.records(), id -> new Bank(Codec.records(), id < 3));
        client.submit(new NewerDeposit(1, null)).join();
        if (cluster.node(3).leaderId() == 3) {
            new AdminClient(client.untyped()).transfer(1);
        }
        client.submit(new NewerDeposit(0, null)).join();         // it finds the leader

        LongStream.range(0, 20).mapToObj(i -> client.submit(new NewerDeposit(i + (1L << 31), null)))
                .toList().forEach(call -> failure(CodecException.class, "does not fit", call));
        failure(CodecException.class, "no field fee", client.submit(new NewerDeposit(1, 0L)));
        assertEquals(3, client.submit(new NewerDeposit(2, null)).join());
    }

    @Test
    void aCommandInAWrapperThatTheLeaderCannotOpenIsCheckedEachTime() {
        launch(1, BASE64, id -> new ForwardingStateMachine(new Bank(BASE64, false)) {
            @Override
            public int apply(final long index, final DirectBuffer command, final int offset,
                    final int length, final MutableDirectBuffer reply) {
                return machine.apply(index, command, offset, length - 1, reply);
            }
        });
        final CommandWrapper suffix = new CommandWrapper() {
            @Override
            public byte[] wrap(final byte[] command) {
                return Arrays.copyOf(command, command.length + 1);
            }

            @Override
            public byte[] unwrap(final byte[] reply) {
                return reply;
            }
        };
        client.submit(new NewerDeposit(1, null), suffix).join();

        failure(CodecException.class, "positive",
                client.submit(new NewerDeposit(-1, null), suffix));
    }

    @Test
    void aCallbackOnAnExecutorMayWaitForALaterCommand() {
        launchOne();
        for (int round = 0; round < 20; round++) {
            try (TypedClient pooled = TypedClient.of(QuorateClient.builder(1)
                    .callbacks(task -> new Thread(task).start())
                    .connect(Map.of(1, cluster.node(1))), Codec.records())) {
                final CompletableFuture<?> all = CompletableFuture.allOf(
                        pooled.submit(new Tag(null)),
                        pooled.submit(new NewerDeposit(-1, null))
                                .handle((sum, refusal) -> pooled.submit(new Tag(null)).join()),
                        pooled.submit(new Users.Delete(1)));

                Await.until("all calls", all::isDone);
                all.join();
            }
        }
    }

    @Test
    void noUntypedCommandOvertakesAKnownOne() {
        launchOne();
        final byte[] untyped = OldCalls.of(new Deposit(10), Codec.records()).bytes();
        client.submit(new Deposit(1)).join();

        for (int i = 0; i < 20; i++) {
            final CompletableFuture<Long> first = client.submit(new Deposit(1));
            client.untyped().submit(untyped).join();
            assertEquals(2 + 11 * i, first.join());
        }
    }

    @Test
    void aClassThatMayDifferIsCheckedEachTimeBehindAWrapper() {
        launch(1, BASE64, id -> hidden(new Bank(BASE64, false)));
        client.submit(new NewerDeposit(1, null)).join();

        failure(CodecException.class, "positive", client.submit(new NewerDeposit(-1, null)));
        assertEquals("", TypeDigest.of(StringBuilder.class));
    }

    /** Hides the machine from the leader's validation. */
    private static StateMachine hidden(final StateMachine bank) {
        return new ForwardingStateMachine(bank) {
            @Override
            protected boolean changesCommands() {
                return true;
            }
        };
    }

    @Test
    void aWrapperThatForwardsNoAbilityFailsInTheClient() {
        launch(1, Codec.records(), id ->
                new ForwardingStateMachine(new Bank(Codec.records(), true)) {
            @Override
            public <T> T ability(final Class<T> type) {
                return null;
            }
        });

        failure(CodecException.class, "does not forward ability()",
                client.submit(new NewerDeposit(1, null)));
    }

    @Test
    void behindAWrapperEachCommandIsCheckedAtALeaderWhoseTypesDiffer() {
        launch(3, Codec.records(), id -> hidden(new Bank(Codec.records(), id == 1)));
        try (QuorateClient operator = QuorateClient.of(cluster)) {
            new AdminClient(operator).transfer(3);
        }
        client.submit(new NewerDeposit(1, null)).join();         // checked at member 1 first

        final CompletableFuture<Long> bad = client.submit(new NewerDeposit(-1, null));
        assertEquals(3, client.submit(new NewerDeposit(2, null)).join());
        failure(CodecException.class, "positive", bad);
    }

    @Test
    void aNullListStaysNullInCommandsQueriesAndReplies() {
        launchOne();

        assertEquals(new Tag(null), client.read(new Tag(null)).join());
        assertEquals(new Tag(List.of()), client.submit(new Tag(List.of())).join());
        assertEquals(new Tag(null), client.submit(new Tag(null)).join());
    }

    @Test
    void aNullListStaysNullThroughAnotherCodec() {
        launch(1, BASE64, id -> new Bank(BASE64, false));

        assertEquals(new Tag(null), client.read(new Tag(null)).join());
        assertEquals(new Tag(null), client.submit(new Tag(null)).join());
    }

    @Test
    void aListMayBeChangedWhileItsCommandWaitsForTheCheck() {
        launchOne();
        final List<String> tags = new ArrayList<>(List.of("a"));

        final CompletableFuture<Tag> call = client.submit(new Tag(tags));
        tags.clear();

        assertEquals(List.of("a"), call.join().tags());
    }

    @Test
    void aCallDoesNotReachTheHandlerOfAnotherClassWithItsName() {
        launchOne();

        failure(CodecException.class, "Users$Delete", client.submit(new Invoices.Delete(7)));
        assertEquals("user 1", client.submit(new Users.Delete(1)).join());
        failure(CodecException.class, "Users$Delete", client.submit(new Orders.Delete(7)));
        failure(CodecException.class, "Users$Delete", client.read(new Invoices.Delete(7)));
        assertEquals("user 1", client.read(new Users.Delete(1)).join());
    }

    @Test
    void aClassIsNeverSentToTheHandlerOfAnotherWithItsSimpleName() {
        launchOne();

        failure(CodecException.class, "@StoredAs(\"Delete\")", client.submit(new Orders.Delete(7)));
        assertEquals("user 1", client.submit(new Users.Delete(1)).join());
        failure(CodecException.class, "Users$Delete", client.submit(new Orders.Delete(7)));
    }
}
