package io.quorate.security;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The keys that a member or a client trusts. A holder has two keys while its key is exchanged; they
 * have the same name and the same right. Immutable; lookups allocate nothing.
 */
public final class KeyList {
    /** Trusts no key. */
    public static final KeyList EMPTY = new KeyList();

    private final Map<PeerKey, TrustedKey> byKey = new LinkedHashMap<>();
    private final Map<String, TrustedKey> byName = new HashMap<>();
    private final Int2ObjectHashMap<List<TrustedKey>> byMember = new Int2ObjectHashMap<>();

    private KeyList() {
    }

    /**
     * A list of those keys.
     *
     * @throws KeyException if a key is there twice, or a name has two rights
     */
    public static KeyList of(final TrustedKey... keys) {
        return of(List.of(keys));
    }

    /** Creates a list of these keys. */
    public static KeyList of(final Collection<TrustedKey> keys) {
        final KeyList list = new KeyList();
        keys.forEach(list::add);
        return list;
    }

    /**
     * Reads a list with one {@link TrustedKey} a line. A comment begins with {@code #}.
     *
     * @throws KeyException naming the line that is wrong
     */
    public static KeyList parse(final String text) {
        final KeyList list = new KeyList();
        int number = 0;
        for (final String line : text.lines().toList()) {
            number++;
            final String content = contentOf(line);
            try {
                if (!content.isEmpty()) {
                    list.add(TrustedKey.parse(content));
                }
            } catch (final KeyException e) {
                throw new KeyException("line " + number + ": " + e.getMessage(), e);
            }
        }
        return list;
    }

    /** Returns a line without its comment. */
    static String contentOf(final String line) {
        return line.split("#", 2)[0].strip();
    }

    /**
     * Reads a list from a file.
     *
     * @throws KeyException naming file and line; also if everybody may write the file
     */
    public static KeyList load(final Path file) {
        return parse(file, KeyFiles.readList(file));
    }

    static KeyList parse(final Path file, final String text) {
        KeyFiles.requireText(file, text);
        try {
            return parse(text);
        } catch (final KeyException e) {
            throw new KeyException(file + ": " + e.getMessage(), e);
        }
    }

    private void add(final TrustedKey key) {
        final TrustedKey same = byKey.put(key.key(), key);
        if (same != null) {
            throw new KeyException("the key of " + key.name() + " is already listed for "
                    + same.name() + "; keep one line for each key");
        }
        final TrustedKey namesake = byName.put(key.name(), key);
        if (namesake != null && !namesake.rightText().equals(key.rightText())) {
            throw new KeyException(key.name() + " is listed as " + namesake.rightText() + " and as "
                    + key.rightText() + "; give each name one right");
        }
        if (key.right() == Right.MEMBER) {
            byMember.put(key.memberId(),
                    Stream.concat(ofMember(key.memberId()).stream(), Stream.of(key)).toList());
        }
    }

    /** Returns the list's entry for a public key; null if the key is not listed. */
    public TrustedKey find(final PeerKey key) {
        return byKey.get(key);
    }

    /** Whether the key is listed, with the same name and the same right. */
    public boolean contains(final TrustedKey key) {
        return key.equals(byKey.get(key.key()));
    }

    /** The keys of a member, in the order of the list; none if it is not listed. */
    public List<TrustedKey> ofMember(final int memberId) {
        final List<TrustedKey> keys = byMember.get(memberId);
        return keys == null ? List.of() : keys;
    }

    /** Returns the access right of the key holder {@code name}; null if the name is not listed. */
    public Right rightOf(final String name) {
        final TrustedKey key = byName.get(name);
        return key == null ? null : key.right();
    }

    /** Returns all trusted keys, in the order of the list. */
    public List<TrustedKey> keys() {
        return List.copyOf(byKey.values());
    }

    /** A list with one more key. */
    public KeyList with(final TrustedKey key) {
        return of(Stream.concat(byKey.values().stream(), Stream.of(key)).toList());
    }

    /** A list without that key. */
    public KeyList without(final PeerKey key) {
        return of(byKey.values().stream().filter(line -> !line.key().equals(key)).toList());
    }

    boolean hasMembers() {
        return !byMember.isEmpty();
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return byKey.values().stream().map(key -> key + "\n").collect(Collectors.joining());
    }
}
