package io.quorate.internal.node.config;

import io.quorate.node.ConfigException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One item of {@code hold-entries}, such as {@code 3/1204+timers}. The configuration keeps it in a
 * long, which for an item without shard and timers is just the index.
 *
 * @param shard      {@link #NO_SHARD} if it names none
 * @param withTimers whether it waits for a decision that skips the entry's timers too
 */
public record HeldEntry(int shard, long index, boolean withTimers) {
    private static final int NO_SHARD = -1;
    private static final String TIMERS = "+timers";
    private static final Pattern FORM =
            Pattern.compile("(?:(\\d{1,4})/)?([1-9]\\d{0,13})(\\s*\\+\\s*timers)?");
    private static final int SHARD_SHIFT = 48;
    private static final long TIMERS_BIT = 1L << 47;     // above every index of 14 digits

    /** Returns the item that the configuration keeps as that long. */
    public static HeldEntry unpack(final long packed) {
        return new HeldEntry((int) (packed >>> SHARD_SHIFT) - 1, packed & TIMERS_BIT - 1,
                (packed & TIMERS_BIT) != 0);
    }

    private long pack() {
        return (shard + 1L) << SHARD_SHIFT | (withTimers ? TIMERS_BIT : 0) | index;
    }

    /** Parses the setting's value. */
    static List<Long> parseAll(final String text) {
        return Arrays.stream(text.split(",", -1)).map(item -> parse(item.strip()).pack()).toList();
    }

    private static HeldEntry parse(final String item) {
        final Matcher parts = FORM.matcher(item);
        if (!parts.matches()) {
            throw new IllegalArgumentException("must be entry indexes separated by commas, such as"
                    + " 1204 or 1204,1311; write 1204" + TIMERS + " if a timer failed at the entry,"
                    + " and 3/1204 for entry 1204 of shard 3");
        }
        return new HeldEntry(parts.group(1) == null ? NO_SHARD : Integer.parseInt(parts.group(1)),
                Long.parseLong(parts.group(2)), parts.group(3) != null);
    }

    /**
     * Returns the items that belong to one shard, without their shard.
     *
     * @throws ConfigException if an item names no shard
     */
    public static List<Long> ofShard(final List<Long> held, final int shard) {
        final List<HeldEntry> all = held.stream().map(HeldEntry::unpack).toList();
        for (final HeldEntry entry : all) {
            if (entry.shard == NO_SHARD) {
                throw new ConfigException("hold-entries = " + entry + " does not name a shard;"
                        + " write the shard and the entry, such as " + entry.inShard(shard));
            }
        }
        return all.stream().filter(entry -> entry.shard == shard)
                .map(entry -> entry.inShard(NO_SHARD).pack()).toList();
    }

    /** Throws if an item names a shard. For a member without shards. */
    public static void requireNoShard(final List<Long> held) {
        for (final long packed : held) {
            final HeldEntry entry = unpack(packed);
            if (entry.shard != NO_SHARD) {
                throw new ConfigException("hold-entries = " + entry + " names a shard, but this"
                        + " member has no shards; write only " + entry.inShard(NO_SHARD));
            }
        }
    }

    private HeldEntry inShard(final int other) {
        return new HeldEntry(other, index, withTimers);
    }

    /** Returns the item as the setting spells it. */
    @Override
    public String toString() {
        return (shard == NO_SHARD ? "" : shard + "/") + index + (withTimers ? TIMERS : "");
    }
}
