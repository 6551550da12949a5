package io.quorate.security;

import java.util.List;

/**
 * What one member says of its security.
 *
 * @param members        its {@code security}
 * @param clients        its {@code security.clients}
 * @param key            its own public key as a list has it; empty if security is off
 * @param clearTextCount how many of its connections are in clear text although security is on
 * @param clearText      the first of those, members before clients
 * @param unproved       the other members that it has no connection with, by key or in clear text
 * @param refusal        why its newest list of keys is not in force; empty if it is
 */
public record SecurityStatus(SecurityMode members, SecurityMode clients, String key,
        int clearTextCount, List<ClearText> clearText, List<Integer> unproved, String refusal) {
    /** The status of a member without keys. */
    public static final SecurityStatus OFF =
            new SecurityStatus(SecurityMode.OFF, SecurityMode.OFF, "", 0, List.of(), List.of(), "");

    /** Keeps copies. */
    public SecurityStatus {
        clearText = List.copyOf(clearText);
        unproved = List.copyOf(unproved);
    }

    /** Whether all other members have proved their keys to this one. */
    public boolean hasAllMembersSealed() {
        return members != SecurityMode.OFF && unproved.isEmpty()
                && clearText.stream().allMatch(other -> other.memberId() == 0);
    }

    /** Whether it keeps an old list of keys because it has refused the newest one. */
    public boolean hasRefusedList() {
        return members != SecurityMode.OFF && !refusal.isEmpty();
    }
}
