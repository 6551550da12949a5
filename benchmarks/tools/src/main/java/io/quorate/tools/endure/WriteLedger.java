package io.quorate.tools.endure;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValue.Status;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Records what one client wrote to its own keys, and derives the right answer to each command.
 *
 * <p>Two of three commands are compare-and-sets: each expects the value that was written to the key
 * before, and sets a higher one. So every write is read back by the next one, or by the last check.
 * Each third command inserts or deletes a marker, in turns; one that is executed twice leaves the
 * marker in the wrong state for the next. A key with a command of unknown outcome is not written
 * again; it must hold what was acknowledged, or something newer. One thread.
 */
final class WriteLedger {
    private static final int KEYS = 32;
    private static final long NONE = 0;

    /** The kinds of wrong answers and values. */
    enum Kind {
        /** An acknowledged write is not there. */
        LOST,
        /** A command was executed twice. */
        DOUBLED
    }

    /** A wrong answer or value, with a description. */
    record Problem(Kind kind, String text) {
    }

    /** One key. */
    static final class Key {
        private final String name;
        private final boolean isMarker;
        private long written = NONE;             // by the newest command, answered or not
        private long acknowledged = NONE;
        private boolean isRetired;               // its state is unknown, or was found wrong

        Key(final String name, final boolean isMarker) {
            this.name = name;
            this.isMarker = isMarker;
        }

        String name() {
            return name;
        }
    }

    /** One command, which changes a key's value; 0 is no value. */
    record Write(long number, Key key, long from, long to) {
        byte[] command() {
            return to == NONE ? KeyValue.delete(key.name)
                    : KeyValue.cas(key.name, from == NONE ? null : Long.toString(from),
                            Long.toString(to));
        }
    }

    private final String name;
    private final SplittableRandom random;
    private final Key[] keys = new Key[KEYS + 1];            // the last is the marker
    private final List<Key> all = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private long number;
    private long done;
    private long inDoubt;

    /** A ledger for the client of that unique name. */
    WriteLedger(final String name, final long seed) {
        this.name = name;
        random = new SplittableRandom(seed);
    }

    /** Creates the next command; the client submits commands in this order. */
    Write next() {
        number++;
        final int place = number % 3 == 0 ? KEYS : random.nextInt(KEYS);
        if (keys[place] == null || keys[place].isRetired) {
            keys[place] = new Key(name + "-" + place + "-" + number, place == KEYS);
            all.add(keys[place]);
        }
        final Key key = keys[place];
        final Write write = new Write(number, key, key.written,
                key.isMarker && key.written != NONE ? NONE : number);
        key.written = write.to;
        return write;
    }

    /**
     * Checks the answer to a command. Call it in the order of the commands, as an earlier one with
     * an unknown outcome explains a refusal.
     */
    void answered(final Write write, final Reply reply) {
        final Key key = write.key;
        if (!reply.outcome().isDone()) {
            inDoubt += reply.outcome() == Outcome.INDETERMINATE ? 1 : 0;
            key.isRetired = true;
            return;
        }
        done++;
        final Status status = KeyValue.status(reply.bytes());
        if (status == Status.OK) {
            key.acknowledged = write.to;
        } else if (!key.isRetired) {
            key.isRetired = true;                // later commands to it fail for the same reason
            problems.add(problem(write, status, reply.bytes()));
        }
    }

    private static Problem problem(final Write write, final Status status, final byte[] reply) {
        final String found = KeyValue.text(reply);
        final long value = found == null ? NONE : Long.parseLong(found);
        final boolean isDoubled = write.key.isMarker || value >= write.number;
        return new Problem(isDoubled ? Kind.DOUBLED : Kind.LOST, "command " + write.number
                + " tried to change key " + write.key.name + " from " + words(write.from) + " to "
                + words(write.to) + ", but the reply was " + status + " because the key had "
                + words(value));
    }

    private static String words(final long value) {
        return value == NONE ? "no value" : Long.toString(value);
    }

    /** Returns the wrong answers and values so far. */
    List<Problem> problems() {
        return problems;
    }

    /** Every key that was written. */
    List<Key> keys() {
        return List.copyOf(all);
    }

    /**
     * Compares a key's value with what was written. Call it when all commands are answered.
     *
     * @param found the stored value; null if there is no such key
     */
    void check(final Key key, final String found) {
        final long value = found == null ? NONE : Long.parseLong(found);
        final boolean isRight = key.isRetired ? key.isMarker || value >= key.acknowledged
                : value == key.written;
        if (!isRight) {
            problems.add(new Problem(value < key.acknowledged ? Kind.LOST : Kind.DOUBLED,
                    "key " + key.name + " holds " + words(value) + " at the end of the run, but "
                            + words(key.acknowledged) + " was acknowledged"));
        }
    }

    /** Returns how many commands were acknowledged as executed. */
    long acknowledged() {
        return done;
    }

    /** Returns how many commands have an unknown outcome. */
    long inDoubt() {
        return inDoubt;
    }
}
