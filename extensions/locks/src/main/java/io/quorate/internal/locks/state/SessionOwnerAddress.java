package io.quorate.internal.locks.state;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the process of a session's owner listens, so that members notice its end.
 *
 * @param id      a random number that the listener shows, so that no other is taken for it
 * @param address an IP address and a port; empty if the owner does not listen
 */
record SessionOwnerAddress(int id, String address) {
    private static final Pattern LITERAL =
            Pattern.compile("(\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-fA-F:.]{2,45}]):(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    /** Whether this is either empty, or a numeric IP address and port with a positive id. */
    boolean isValid() {
        final Matcher literal = LITERAL.matcher(address);
        return address.isEmpty() || id > 0 && literal.matches()
                && Integer.parseInt(literal.group(literal.groupCount())) <= PORT_MAX;
    }
}
