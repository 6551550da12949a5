package io.quorate.internal.node.config;

import io.quorate.internal.sockets.Address;
import io.quorate.node.ConfigException;

/**
 * The value of {@code member.N}.
 *
 * @param address may be empty if the transport needs none
 */
public record MemberLine(String address, boolean isObserver) {
    static MemberLine parse(final String text) {
        final String[] words = text.split("[\\s\\h]+", 2);
        if (words.length > 1 && !words[1].equals(Settings.OBSERVER)) {
            throw new IllegalArgumentException("must be host:port, or host:port "
                    + Settings.OBSERVER);
        }
        return new MemberLine(words[0], words.length > 1);
    }

    /** Throws unless the address of that member is {@code host:port}. */
    public static void requireAddress(final int id, final String address) {
        try {
            Address.parse(address);
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(
                    Settings.MEMBER + id + " = " + address + " " + e.getMessage(), e);
        }
    }
}
