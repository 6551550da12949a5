package io.quorate.locks;

import io.quorate.locks.protocol.CoordinatorRequest;
import io.quorate.locks.protocol.CoordinatorResponse;
import io.quorate.locks.protocol.KeyChange;
import io.quorate.locks.protocol.Opcode;
import io.quorate.locks.protocol.ResponseStatus;
import io.quorate.locks.protocol.WatchedKeys;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Reads watched keys as they were at one moment, however many there are. Each page is of a later
 * version than the one before. The changes from the first page's version to the last one's are then
 * applied to all, so members need no view of the past.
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
        ask(CoordinatorRequest.of(Opcode.PAGE), this::onPage);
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
        KeyChange.decode(page.body()).forEach(entry -> entries.put(entry.key(), entry));
        if (page.status() == ResponseStatus.MORE) {
            ask(CoordinatorRequest.of(Opcode.PAGE).withBody(entries.lastKey()),
                    this::onPage);
        } else {
            finishIf(version == lastPageVersion);
        }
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
        finishIf(version >= lastPageVersion);
    }

    private void finishIf(final boolean isOfOneMoment) {
        if (isOfOneMoment) {
            onState.accept(List.copyOf(entries.values()), version);
        } else {
            ask(CoordinatorRequest.of(Opcode.CHANGES).withNumber(version),
                    this::onChanges);
        }
    }
}
