package io.quorate.internal.locks.state;

import io.quorate.port.SnapshotPart;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Joins the tables, the store and the service in one snapshot.
 * <pre>
 *  MARK │ the tables │ the store's records ... │ an empty record │ the service's records ...
 * </pre>
 * Where the store is the service, its records stand last. While tables and store are unused the
 * snapshot is the service's alone, so a service can be wrapped later, and old builds can read it.
 */
public final class CoordinatorSnapshotter implements SnapshotPart {
    private static final UnsafeBuffer MARK =
            new UnsafeBuffer("\0\0\0\0io.quorate.locks, format 1".getBytes(StandardCharsets.UTF_8));
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private enum Expected {
        MARK,
        TABLES,
        STORE,
        SERVICE
    }

    private final CoordinatorTables tables;
    private final SnapshotPart service;
    private final boolean hasOwnStore;
    private Expected expected = Expected.MARK;

    @SuppressWarnings("ReferenceEquality")
    public CoordinatorSnapshotter(final CoordinatorTables tables, final SnapshotPart service) {
        this.tables = tables;
        this.service = service;
        hasOwnStore = service != tables.store;
    }

    @Override
    public SnapshotView snapshot() {
        final SnapshotView ofService = service.snapshot();
        if (ofService == null || isUnused()) {
            return ofService;
        }
        final Deque<SnapshotView> views = ownViews();
        views.add(ofService);
        return new Sequence(views);
    }

    private boolean isUnused() {
        return tables.version() == 0 && !(hasOwnStore && tables.store.items() > 0);
    }

    private Deque<SnapshotView> ownViews() {
        final Deque<SnapshotView> views = new ArrayDeque<>(List.of(SnapshotView.of(MARK),
                SnapshotView.of(new UnsafeBuffer(tables.encode()))));
        if (hasOwnStore) {
            views.add(tables.store.snapshot());
        }
        views.add(SnapshotView.of(EMPTY));
        return views;
    }

    /** Writes all snapshot records except the service's to {@code sink}, in one go. */
    void writeOwn(final SnapshotSink sink) {
        final byte[] encoded = tables.encode();
        sink.put(MARK, 0, MARK.capacity());
        sink.put(new UnsafeBuffer(encoded), 0, encoded.length);
        if (hasOwnStore) {
            tables.store.writeAll(sink);         // a snapshot may have the store's only view
        }
        sink.put(EMPTY, 0, 0);
    }

    @Override
    public void beginRestore() {
        clearOwn();
        service.beginRestore();
    }

    /** Empties the tables and the store, and prepares to restore the first snapshot record. */
    void clearOwn() {
        expected = Expected.MARK;
        tables.clear();
        tables.store.beginRestore();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        if (expected == Expected.MARK) {
            final boolean isMark = MARK.equals(new UnsafeBuffer(record, offset, length));
            expected = isMark ? Expected.TABLES : Expected.SERVICE;
            if (isMark) {
                return;
            }
        }
        if (expected == Expected.SERVICE) {
            service.restore(record, offset, length);
        } else if (expected == Expected.TABLES) {
            tables.decode(ChangeFeedTable.copy(record, offset, length));
            expected = Expected.STORE;
        } else if (length > 0) {
            tables.store.restore(record, offset, length);
        } else {
            expected = Expected.SERVICE;
        }
    }

    /** Views that are written one after another. */
    private record Sequence(Deque<SnapshotView> views) implements SnapshotView {
        @Override
        public boolean write(final SnapshotSink sink, final int maxBytes) {
            if (views.element().write(sink, maxBytes)) {
                if (views.size() == 1) {
                    return true;
                }
                views.remove().close();
            }
            return false;
        }

        @Override
        public void close() {
            views.forEach(SnapshotView::close);
        }
    }
}
