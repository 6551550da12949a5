package io.quorate.golden;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.Query;
import io.quorate.typed.StoredAs;
import io.quorate.typed.TypedClient;
import io.quorate.typed.TypedStateMachine;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A typed state machine that keeps its commands. Only public classes of the product are used, so
 * that an older build can write directories with it.
 */
final class TypedLedger extends TypedStateMachine {
    enum Colour { RED, @StoredAs("BLUE") NAVY }

    sealed interface Entry extends Command<Integer> {
    }

    record Numbers(boolean truth, byte tiny, char letter, int plain, long large, float single,
            Long boxed, Colour colour) implements Entry {
    }

    record Texts(String text, UUID id, BigInteger whole, BigDecimal price, Instant at,
            Duration span, LocalDate day) implements Entry {
    }

    record Nested(List<Entry> list, Set<String> set, Map<String, List<Integer>> map,
            Optional<Optional<Long>> optional) implements Entry {
    }

    /** Its client had other types, so the old format has changed its values. */
    record Changed(Optional<Long> limit, Integer count, Set<String> tags, float ratio, int size)
            implements
                Entry {
    }

    @StoredAs("Changed")
    record Sent(long limit, int count, List<String> tags, double ratio, Integer size)
            implements
                Command<Integer> {
    }

    /** Its handler encodes a null list itself, as for a row of a database. */
    record Save() implements Command<Integer> {
    }

    record Print() implements Query<String> {
    }

    /** {@code draft} is null until a snapshot of the old format has made it empty. */
    record State(List<Entry> entries, List<String> draft) {
    }

    private State state = new State(new ArrayList<>(), null);

    TypedLedger() {
        super(Codec.records());
        onCommand(Numbers.class, this::add);
        onCommand(Texts.class, this::add);
        onCommand(Nested.class, this::add);
        onCommand(Changed.class, this::add);
        onCommand(Save.class, save -> add((Entry) Codec.records().decode(Codec.records()
                .encode(new Nested(null, null, null, Optional.empty()), Entry.class),
                Entry.class)));
        onQuery(Print.class, print -> "draft=" + state.draft + "\n"
                + state.entries.stream().map(entry -> entry + "\n").collect(Collectors.joining()));
        onSnapshot(State.class, () -> state, saved -> state = saved);
    }

    private int add(final Entry entry) {
        state.entries.add(entry);
        return state.entries.size();
    }

    /** Runs the member of that directory for some calls, and returns its state after them. */
    static String run(final Path directory, final Consumer<TypedClient> calls) {
        final Path own = directory.resolve("member-1");
        final NodeConfig config = NodeConfig.builder().cluster(1).member(1, "").self(1)
                .transport("loopback").directory(own).bootstrap(!Files.exists(own))
                .set("segment", "64KiB").set("max-command", "16KiB").build();
        try (RaftNode node = RaftNode.launch(config, new TypedLedger());
                TypedClient client = TypedClient
                        .of(QuorateClient.builder(1).connect(Map.of(1, node)), Codec.records())) {
            calls.accept(client);
            return client.read(new Print()).join();
        }
    }

    static void takeSnapshot(final TypedClient client) {
        client.read(new Print()).join();                 // the replay has ended
        final long index = client.untyped().snapshot().join().index();
        Await.until("the snapshot",
                () -> client.untyped().status().join().positions().snapshot() >= index);
    }

    @SuppressWarnings("NullOptional")
    private static void fill(final TypedClient client) {
        final Numbers zeros = new Numbers(false, (byte) 0, '\0', 0, 0, 0, 0L, null);
        List.of(zeros, new Save(),
                new Numbers(true, (byte) -1, 'è', -1, Long.MIN_VALUE, -0f, null, Colour.NAVY),
                new Texts("", null, null, new BigDecimal("1.5E+9"), null, null, null),
                new Texts("caffè 😀", new UUID(1, 2), BigInteger.TEN.pow(30),
                        new BigDecimal("1.50"), Instant.MAX, Duration.ofMillis(-3), LocalDate.MIN),
                new Nested(null, null, null, null),
                new Nested(List.of(), Set.of(), Map.of(), Optional.of(Optional.empty())),
                new Nested(Arrays.asList(null, zeros), new LinkedHashSet<>(List.of("z", "a")),
                        Collections.singletonMap(null, null), Optional.of(Optional.of(0L))),
                new Sent(5, 6, null, 0, 7))
                .forEach(command -> client.submit(command).join());
        // Only b527f619 executes this one. Later builds refuse to change its values.
        client.submit(new Sent(0, 0, List.of("a", "a"), 0.1, null)).exceptionally(refusal -> 0)
                .join();
    }

    /** Sends bytes that no handler gets, between two commands. */
    private static void sendAsTheyAre(final TypedClient client, final byte[]... foreign) {
        client.submit(text("before")).join();
        for (final byte[] bytes : foreign) {
            client.untyped().submit(bytes).join();
        }
        client.submit(text("after")).join();
    }

    static Texts text(final String text) {
        return new Texts(text, null, null, null, null, null, null);
    }

    /** Returns a request of that form for the class with that name, without a field. */
    private static byte[] request(final int form, final String name) {
        return ("\301Q" + (char) form + (char) name.length() + name + "\240").getBytes(ISO_8859_1);
    }

    /** Writes a directory, and the state after a restart. Takes a name and a folder. */
    public static void main(final String[] arguments) throws IOException {
        final Path directory = Path.of(arguments[1]);
        run(directory, client -> {
            switch (arguments[0]) {
                // A put, text, a head that is cut short, an unknown form, and a check.
                case "typed-foreign" -> sendAsTheyAre(client, KeyValue.put("key", "value"),
                        "Save".getBytes(ISO_8859_1), Arrays.copyOf(request(1, "Save"), 6),
                        request(9, "Save"), request(2, "Save"));
                // The leader stores its refusal in place of this command.
                case "typed-unknown" -> sendAsTheyAre(client, request(1, "Unknown"));
                case "typed-log" -> fill(client);
                case "typed-not-upgraded" -> {
                    client.submit(text("before")).join();
                    takeSnapshot(client);
                    client.submit(text("after")).join();
                }
                default -> {
                    fill(client);
                    takeSnapshot(client);
                    fill(client);
                }
            }
        });
        Files.writeString(directory.resolve("state.txt"), run(directory, client -> {}));
    }
}
