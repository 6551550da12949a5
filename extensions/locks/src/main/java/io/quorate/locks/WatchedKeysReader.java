package io.quorate.locks;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.KeyChange;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Reads watched keys as they were at one moment, however many there are. After each page it applies
 * the changes up to that page's version. So members need no view of the past, and need to keep
 * changes only while one page is read. Keys that are added behind the last one arrive as changes,
 * so the pages end although a writer keeps appending.
 */
final class WatchedKeysReader {
    private final CoordinatorConnection connection;
    private final WatchedKeys keys;
    private final BooleanSupplier isWanted;
    private final ObjLongConsumer<List<KeyChange>> onState;
    private final Consumer<CoordinatorResponse> onRefusal;
    private final NavigableMap<byte[], KeyChange> entries = new TreeMap<>(Arrays::compareUnsigned);
    private long version;                        // all changes up to it are in the entries
    private long lastPageVersion;
    private byte[] cursor = {};                  // the last key of the last page
    private byte[] endKey;                       // null until a member has named it
    private boolean hasAllPages;

    WatchedKeysReader(final CoordinatorConnection connection, final WatchedKeys keys,
            final BooleanSupplier isWanted,
            final ObjLongConsumer<List<KeyChange>> onState,
            final Consumer<CoordinatorResponse> onRefusal) {
        this.connection = connection;
        this.keys = keys;
        this.isWanted = isWanted;
        this.onState = onState;
        this.onRefusal = onRefusal;
    }

    void start() {
        askForPage();
    }

    private void askForPage() {
        ask(CoordinatorRequest.of(Opcode.PAGE).withNumber(endKey == null ? 1 : 0).withBody(cursor),
                this::onPage);
    }

    private void ask(final CoordinatorRequest request,
            final Consumer<CoordinatorResponse> onResponse) {
        connection.query(request.withName(keys.encode()), isWanted, response -> {
            if (response.status() == ResponseStatus.OK
                    || response.status() == ResponseStatus.MORE) {
                onResponse.accept(response);
            } else {
                onRefusal.accept(response);
            }
        });
    }

    private void onPage(final CoordinatorResponse page) {
        version = version == 0 ? page.number() : version;
        lastPageVersion = page.number();
        for (final KeyChange entry : KeyChange.decode(page.body())) {
            if (entry.value() == null) {
                endKey = entry.key();
            } else {
                cursor = entry.key();
                entries.put(cursor, entry);
            }
        }
        hasAllPages = page.status() != ResponseStatus.MORE
                || endKey != null && Arrays.compareUnsigned(cursor, endKey) >= 0;
        proceed(version == lastPageVersion);
    }

    private void onChanges(final CoordinatorResponse response) {
        for (final KeyChange change : KeyChange.decode(response.body())) {
            version = change.version();
            if (change.value() == null) {
                entries.remove(change.key());
            } else {
                entries.put(change.key(), change);
            }
        }
        proceed(version >= lastPageVersion);
    }

    private void proceed(final boolean isOfOneMoment) {
        if (!isOfOneMoment) {
            ask(CoordinatorRequest.of(Opcode.CHANGES).withNumber(version), this::onChanges);
        } else if (hasAllPages) {
            onState.accept(List.copyOf(entries.values()), version);
        } else {
            askForPage();
        }
    }
}
