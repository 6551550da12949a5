package io.quorate.security;

import java.nio.file.Path;

/**
 * Polls the file of a list of keys, and judges whether its writer has finished. It compares texts,
 * since times of files can be coarse or preserved.
 *
 * <p>A new text counts once it was read twice in a row. A script that rewrites the file line by
 * line pauses for longer, and each of its steps looks like a withdrawal. So a text must last
 * {@link #SLOW_WRITER_POLLS} polls if it lacks several keys, or if it lacks one and was seen
 * growing. A file that was renamed into place looks the same as a new one that is being written.
 */
final class KeyListFile {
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

    /** Whether the writer seems to have finished the list that is to replace {@code current}. */
    boolean isFinished(final KeyList current) {
        if (unchangedPolls == 0) {
            return false;
        }
        if (unchangedPolls >= SLOW_WRITER_POLLS) {
            return true;
        }
        final KeyList next = list();
        final long missing =
                current.keys().stream().filter(key -> next.find(key.key()) == null).count();
        return missing <= (hasGrown ? 0 : 1) || !next.hasMembers();      // refused in any case
    }

    boolean isInForce() {
        return text.equals(textInForce);
    }

    void onAdopted() {
        textInForce = text;
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
