package io.quorate.locks;

import io.quorate.locks.protocol.KeyChange;
import io.quorate.locks.protocol.Keys;
import io.quorate.locks.protocol.Op;
import io.quorate.locks.protocol.Request;
import io.quorate.locks.protocol.Response;
import io.quorate.locks.protocol.Status;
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
final class StateReader {
    private final Connection connection;
    private final Keys keys;
    private final BooleanSupplier isWanted;
    private final ObjLongConsumer<List<KeyChange>> onState;
    private final Consumer<Response> onRefusal;
    private final NavigableMap<byte[], KeyChange> entries = new TreeMap<>(Arrays::compareUnsigned);
    private long version;                        // all changes up to it are in the entries
    private long lastPageVersion;

    StateReader(final Connection connection, final Keys keys, final BooleanSupplier isWanted,
            final ObjLongConsumer<List<KeyChange>> onState, final Consumer<Response> onRefusal) {
        this.connection = connection;
        this.keys = keys;
        this.isWanted = isWanted;
        this.onState = onState;
        this.onRefusal = onRefusal;
    }

    void start() {
        ask(Request.of(Op.PAGE), this::onPage);
    }

    private void ask(final Request request, final Consumer<Response> onResponse) {
        connection.query(request.withName(keys.encode()), isWanted, response -> {
            if (response.status() == Status.OK || response.status() == Status.MORE) {
                onResponse.accept(response);
            } else {
                onRefusal.accept(response);
            }
        });
    }

    private void onPage(final Response page) {
        version = version == 0 ? page.number() : version;
        lastPageVersion = page.number();
        KeyChange.decode(page.body()).forEach(entry -> entries.put(entry.key(), entry));
        if (page.status() == Status.MORE) {
            ask(Request.of(Op.PAGE).withBody(entries.lastKey()), this::onPage);
        } else {
            finishIf(version == lastPageVersion);
        }
    }

    private void onChanges(final Response response) {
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
            ask(Request.of(Op.CHANGES).withNumber(version), this::onChanges);
        }
    }
}
