package stock;

import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.Query;
import io.quorate.typed.RefusedException;
import io.quorate.typed.TypedStateMachine;
import java.util.Map;
import java.util.TreeMap;

/** How many of each item are in stock. No item is sold twice. */
final class Stock extends TypedStateMachine {
    /** Adds items, or takes them if the amount is negative; the reply is how many are left. */
    record Change(String item, int amount) implements Command<Long> {}

    record Count(String item) implements Query<Long> {}

    record Snapshot(Map<String, Long> items) {}

    private Map<String, Long> items = new TreeMap<>();

    Stock() {
        super(Codec.records());
        onCommand(Change.class, this::apply);
        onQuery(Count.class, count -> items.getOrDefault(count.item(), 0L));
        onSnapshot(Snapshot.class, () -> new Snapshot(items),
                snapshot -> items = new TreeMap<>(snapshot.items()));
    }

    private long apply(Change change) {
        if (change.item() == null) {
            throw new RefusedException("name an item");
        }
        long left = items.getOrDefault(change.item(), 0L);
        if (left + change.amount() < 0) {
            throw new RefusedException("only " + left + " left");
        }
        return items.merge(change.item(), (long) change.amount(), Long::sum);
    }
}
