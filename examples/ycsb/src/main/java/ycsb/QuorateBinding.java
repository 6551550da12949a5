package ycsb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ReadLevel;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.DBException;
import site.ycsb.Status;

/**
 * Lets YCSB's own client load the key-value store of {@code quorate node}. Each of its threads gets
 * a client. A record is one value, so an update reads the record and replaces it if it is still the
 * same. Reads are linearizable.
 */
public final class QuorateBinding extends DB {
    private QuorateClient client;

    @Override
    public void init() throws DBException {
        final String file = getProperties().getProperty("quorate.file");
        if (file == null) {
            throw new DBException("name the cluster's settings with -p quorate.file=FILE");
        }
        client = QuorateClient.connect(ClusterConfig.load(Path.of(file)));
    }

    @Override
    public void cleanup() {
        client.close();
    }

    @Override
    public Status read(final String table, final String key, final Set<String> fields,
            final Map<String, ByteIterator> result) {
        final byte[] reply = get(key(table, key));
        if (status(reply) != Status.OK) {
            return status(reply);
        }
        decode(KeyValue.value(reply)).forEach((field, value) -> {
            if (fields == null || fields.contains(field)) {
                result.put(field, new ByteArrayByteIterator(value));
            }
        });
        return Status.OK;
    }

    @Override
    public Status insert(final String table, final String key,
            final Map<String, ByteIterator> values) {
        return status(submit(KeyValue.put(key(table, key), encode(bytes(values)))));
    }

    @Override
    public Status update(final String table, final String key,
            final Map<String, ByteIterator> values) {
        final Map<String, byte[]> changes = bytes(values);
        byte[] reply = get(key(table, key));
        while (KeyValue.value(reply) != null) {          // a mismatch brings the newer record
            final byte[] old = KeyValue.value(reply);
            final Map<String, byte[]> record = decode(old);
            record.putAll(changes);
            reply = submit(KeyValue.cas(key(table, key), old, encode(record)));
        }
        return status(reply);
    }

    @Override
    public Status delete(final String table, final String key) {
        return status(submit(KeyValue.delete(key(table, key))));
    }

    /** The store lists keys, but has no scan of records. So workload E cannot run. */
    @Override
    public Status scan(final String table, final String first, final int count,
            final Set<String> fields, final Vector<HashMap<String, ByteIterator>> result) {
        return Status.NOT_IMPLEMENTED;
    }

    private byte[] get(final byte[] key) {
        return client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key)).join().bytes();
    }

    private byte[] submit(final byte[] command) {
        return client.submit(command).join().bytes();
    }

    private static byte[] key(final String table, final String key) {
        return (table + "/" + key).getBytes(UTF_8);
    }

    private static Status status(final byte[] reply) {
        return switch (KeyValue.status(reply)) {
            case OK -> Status.OK;
            case NOT_FOUND -> Status.NOT_FOUND;
            default -> Status.ERROR;
        };
    }

    private static Map<String, byte[]> bytes(final Map<String, ByteIterator> values) {
        final Map<String, byte[]> record = new HashMap<>();
        values.forEach((field, value) -> record.put(field, value.toArray()));
        return record;
    }

    /** Writes each field's name and value, both after their lengths. */
    private static byte[] encode(final Map<String, byte[]> record) {
        final ByteBuffer out = ByteBuffer.allocate(record.entrySet().stream().mapToInt(field ->
                2 * Integer.BYTES + field.getKey().getBytes(UTF_8).length + field.getValue().length)
                .sum());
        record.forEach((field, value) -> {
            final byte[] name = field.getBytes(UTF_8);
            out.putInt(name.length).put(name).putInt(value.length).put(value);
        });
        return out.array();
    }

    private static Map<String, byte[]> decode(final byte[] value) {
        final Map<String, byte[]> record = new HashMap<>();
        for (final ByteBuffer in = ByteBuffer.wrap(value); in.hasRemaining();) {
            record.put(new String(next(in), UTF_8), next(in));
        }
        return record;
    }

    private static byte[] next(final ByteBuffer in) {
        final byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
