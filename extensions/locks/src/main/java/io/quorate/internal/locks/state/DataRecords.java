package io.quorate.internal.locks.state;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordSet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** Makes keyed records with the methods that write and read a table's items in a snapshot. */
final class DataRecords {
    /** Writes one item. */
    interface Writer<T> {
        void write(T item, DataOutput out) throws IOException;
    }

    /** Reads one item, adds it to its table and returns it. */
    interface Restorer<T> {
        T restore(DataInput in) throws IOException;
    }

    private DataRecords() {
    }

    static <T> RecordSet<T> setOf(final RecordKind kind, final Consumer<Consumer<T>> items,
            final Writer<T> writer, final Restorer<T> restorer) {
        return new RecordSet<>(kind, items, item -> encode(item, writer),
                record -> restore(record, restorer));
    }

    static <T> byte[] encode(final T item, final Writer<T> writer) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writer.write(item, new DataOutputStream(bytes));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static <T> T restore(final byte[] record, final Restorer<T> restorer) {
        try {
            return restorer.restore(new DataInputStream(new ByteArrayInputStream(record)));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
