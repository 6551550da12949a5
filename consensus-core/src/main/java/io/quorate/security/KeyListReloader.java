package io.quorate.security;

import io.quorate.internal.threads.ThreadJoiner;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of keys that is in force, and its replacement. While a member or a client uses a list
 * that came from a file, a thread reads the file five times a second.
 */
final class KeyListReloader {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Logger LOGGER = System.getLogger(KeyListReloader.class.getPackageName());

    private final KeyListFile file;                      // null: the list is set in code
    private final List<BiFunction<KeyList, KeyList, String>> guards = new CopyOnWriteArrayList<>();
    private volatile KeyList list;
    private volatile String refusal;                     // null: the newest list is in force
    private volatile long refusals;
    private volatile Thread reader;                      // null while nobody uses the list

    KeyListReloader(final KeyList list) {
        file = null;
        this.list = requireMembers("the list of keys", list);
    }

    KeyListReloader(final Path path) {
        file = new KeyListFile(path);
        list = requireMembers(file.toString(), file.list());
    }

    private static KeyList requireMembers(final String what, final KeyList list) {
        if (!list.hasMembers()) {
            throw new KeyException(what + " does not contain a key for any member; add the line"
                    + " that `quorate keygen FILE member N` prints for each member");
        }
        return list;
    }

    KeyList list() {
        return list;
    }

    String refusal() {
        return refusal;
    }

    long refusals() {
        return refusals;
    }

    /** Replaces the list of keys by one from the program; throws if the list comes from a file. */
    synchronized void replace(final KeyList next) {
        if (file != null) {
            throw new IllegalStateException("this list comes from " + file + "; change that file");
        }
        try {
            adopt("the new list of keys", next);
            refusal = null;
        } catch (final KeyException e) {
            refusal = e.getMessage();
            refusals = refusals + 1;
            throw e;
        }
    }

    private void adopt(final String what, final KeyList next) {
        requireMembers(what, next);
        for (final BiFunction<KeyList, KeyList, String> guard : guards) {
            final String objection = guard.apply(list, next);
            if (objection != null) {
                throw new KeyException(what + " " + objection);
            }
        }
        LOGGER.log(Level.INFO, what + " is in force: added " + namesOnlyIn(next, list)
                + ", withdrawn " + namesOnlyIn(list, next));
        list = next;
    }

    private static String namesOnlyIn(final KeyList one, final KeyList other) {
        final String names = one.keys().stream().filter(key -> !other.contains(key))
                .map(key -> key.name() + " (" + key.rightText() + ")")
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "none" : names;
    }

    /**
     * Registers the guard of a member or client that uses the list. The first one makes this read
     * the file at once, as it may have changed meanwhile.
     */
    synchronized void addUser(final BiFunction<KeyList, KeyList, String> guard) {
        if (file != null && reader == null) {
            read(true);
            reader = new Thread(this::run, "quorate-keys");
            reader.setDaemon(true);
            reader.start();
        }
        guards.add(guard);
    }

    /** Unregisters a user's guard. The thread that reads the file ends with the last user. */
    void removeUser(final BiFunction<KeyList, KeyList, String> guard) {
        final Thread ending;
        synchronized (this) {
            guards.remove(guard);
            ending = guards.isEmpty() ? reader : null;
            reader = guards.isEmpty() ? null : reader;
        }
        if (ending != null) {
            LockSupport.unpark(ending);
            ThreadJoiner.awaitEnd(ending);
        }
    }

    private void run() {
        while (Thread.currentThread().equals(reader)) {
            read(false);
            Thread.interrupted();                        // only the last user ends this thread
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /**
     * Reads the file once. A refused text is tried again at each call, as a guard may drop its
     * objection.
     */
    synchronized void read(final boolean isAtOnce) {
        try {
            file.poll();
            if (!file.isInForce() && (isAtOnce || file.isFinished(list))) {
                adoptFile();
            }
            if (file.isInForce()) {
                refusal = null;
            }
        } catch (final KeyException e) {
            if (!e.getMessage().equals(refusal)) {
                refusal = e.getMessage();
                refusals = refusals + 1;
                LOGGER.log(Level.WARNING, "the new list of keys is refused: " + refusal);
            }
        }
    }

    /** Adopts the file's list. One that is refused still withdraws the clients that it lacks. */
    private void adoptFile() {
        try {
            adopt(file.toString(), file.list());
            file.onAdopted();
        } catch (final KeyException e) {
            final KeyList kept = file.withoutWithdrawnClients(list);
            if (kept.keys().size() < list.keys().size()) {
                LOGGER.log(Level.INFO, file + " has withdrawn " + namesOnlyIn(list, kept));
                list = kept;
                file.onPartlyAdopted();
            }
            throw e;
        }
    }

    /**
     * Polls the file of a list of keys, and judges whether its writer has finished. It compares
     * texts, since times of files can be coarse or preserved.
     *
     * <p>A new text counts once it was read twice in a row. A script that rewrites the file line by
     * line pauses for longer, and each of its steps looks like a withdrawal. So a text must last
     * {@link #SLOW_WRITER_POLLS} polls if it lacks several keys, or if it lacks one and was seen
     * growing. A file that was renamed into place looks the same as a new one that is being
     * written.
     */
    static final class KeyListFile {
        static final int SLOW_WRITER_POLLS = 25;

        private final Path path;
        private String textInForce;
        private String text;
        private long unchangedPolls;
        private boolean hasGrown;

        /** Reads the file; its text counts as in force. */
        KeyListFile(final Path path) {
            this.path = path;
            text = KeyFiles.readList(path);
            textInForce = text;
        }

        /** Reads the file again. */
        void poll() {
            final String next = KeyFiles.readList(path);
            if (next.equals(text)) {
                unchangedPolls++;
            } else {
                unchangedPolls = 0;
                hasGrown = !isInForce() && next.startsWith(text);
                text = next;
            }
        }

        /** Parses the text that was read last. */
        KeyList list() {
            return KeyList.parse(path, text);
        }

        /**
         * Whether the writer seems to have finished the list that is to replace {@code current}.
         */
        boolean isFinished(final KeyList current) {
            if (unchangedPolls == 0) {
                return false;
            }
            if (unchangedPolls >= SLOW_WRITER_POLLS) {
                return true;
            }
            final Set<String> words = words();
            final long missing = current.keys().stream()
                    .filter(key -> !words.contains(key.key().toString())).count();
            return missing <= (hasGrown ? 0 : 1) || !namesMember();          // refused in any case
        }

        /**
         * Returns {@code current} without the clients whose lines are gone, or give a lower right.
         * A text without any member is no list of keys, and withdraws nothing.
         */
        KeyList withoutWithdrawnClients(final KeyList current) {
            if (!namesMember()) {
                return current;
            }
            final Set<String> words = words();
            final Map<PeerKey, Right> rights = new HashMap<>();
            validLines().forEach(line -> rights.put(line.key(), line.right()));
            return KeyList.of(current.keys().stream().filter(key -> key.right() == Right.MEMBER
                    || words.contains(key.key().toString())
                            && rights.getOrDefault(key.key(), key.right()).includes(key.right()))
                    .toList());
        }

        private boolean namesMember() {
            return validLines().anyMatch(line -> line.right() == Right.MEMBER);
        }

        private Set<String> words() {
            return text.lines().flatMap(line -> Stream.of(KeyList.contentOf(line).split("\\s+")))
                    .collect(Collectors.toSet());
        }

        private Stream<TrustedKey> validLines() {
            return text.lines().map(KeyList::contentOf).flatMap(line -> {
                try {
                    return Stream.of(TrustedKey.parse(line));
                } catch (final KeyException invalid) {
                    return Stream.empty();
                }
            });
        }

        boolean isInForce() {
            return text.equals(textInForce);
        }

        void onAdopted() {
            textInForce = text;
        }

        void onPartlyAdopted() {
            textInForce = null;
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }
}
