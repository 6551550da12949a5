package io.quorate.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Printable;
import io.quorate.server.client.ClusterAccess;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code quorate client} on one key. A value is printed alone, for scripts. */
public abstract class SingleKeyCommand extends StoreVerb {
    @Parameters(index = "0", paramLabel = "KEY", description = "Any text.")
    private String keyArgument;

    /** Sends the request to the shard of the key. */
    abstract CompletableFuture<Reply> send(QuorateClient client, byte[] key);

    @Override
    protected final void run(final ClusterAccess cluster, final CommandOutput out) {
        final byte[] key = bytesOf(keyArgument);
        final byte[] reply = cluster.ofKey(key).askStore(client -> send(client, key)).bytes();
        out.setBytes("key", key);
        final KeyValue.Status status = KeyValue.status(reply);
        final byte[] value = KeyValue.value(reply);
        if (value != null) {
            out.setBytes("value", value);
        }
        switch (status) {
            case OK -> out.printValue(value == null ? "ok".getBytes(UTF_8) : value);
            case NOT_FOUND ->
                throw new CommandFailedException(CommandFailureCode.NO_SUCH_KEY,
                        "there is no such key");
            case MISMATCH -> throw new CommandFailedException(CommandFailureCode.MISMATCH,
                    value == null ? "the key has a different value, or does not exist"
                            : "the value is " + Printable.line(value));
            case FULL -> throw new IllegalStateException("the store has no room for this key and"
                    + " value; delete other keys, or use KeyValueStore, which grows");
            case TOO_LONG -> throw new IllegalStateException("the value is too long for a reply;"
                    + " raise max-reply in the members' files");
            case MALFORMED -> throw new IllegalStateException("a key must not be empty, or longer"
                    + " than the store allows");
        }
    }

    /** {@code get}. */
    @Command(name = "get", header = "Prints the value of a key.")
    public static final class Get extends SingleKeyCommand {
        @Option(names = "--level", paramLabel = "LEVEL", defaultValue = "linearizable",
                description = "The read level: linearizable (default), lease, bounded or local.")
        private String level;

        @Override
        protected boolean isOutputTheResult() {
            return true;
        }

        @Override
        CompletableFuture<Reply> send(final QuorateClient client, final byte[] key) {
            for (final ReadLevel wanted : ReadLevel.values()) {
                if (wanted.name().toLowerCase(Locale.ROOT).equals(level)) {
                    return client.read(wanted, KeyValue.get(key));
                }
            }
            throw new BadInputException("--level " + level
                    + " is not a read level; use linearizable, lease, bounded or local");
        }
    }

    /** {@code put}. */
    @Command(name = "put", header = "Sets the value of a key.")
    public static final class Put extends SingleKeyCommand {
        @Parameters(index = "1", paramLabel = "VALUE", description = "Any text.")
        private String value;

        @Override
        CompletableFuture<Reply> send(final QuorateClient client, final byte[] key) {
            return client.submit(KeyValue.put(key, bytesOf(value)));
        }
    }

    /** {@code cas}. */
    @Command(name = "cas", header = "Sets the value of a key if its value is the expected one.")
    public static final class Cas extends SingleKeyCommand {
        @Parameters(index = "1..2", paramLabel = "[EXPECTED] VALUE", arity = "1..2",
                hideParamSyntax = true,
                description = "Without EXPECTED, the key must not exist yet.")
        private List<String> values;

        @Override
        CompletableFuture<Reply> send(final QuorateClient client, final byte[] key) {
            final byte[] expected = values.size() == 1 ? null : bytesOf(values.get(0));
            final byte[] value = bytesOf(values.getLast());
            return client.submit(KeyValue.cas(key, expected, value));
        }
    }

    /** {@code delete}. */
    @Command(name = "delete", header = "Removes a key.")
    public static final class Delete extends SingleKeyCommand {
        @Override
        CompletableFuture<Reply> send(final QuorateClient client, final byte[] key) {
            return client.submit(KeyValue.delete(key));
        }
    }
}
