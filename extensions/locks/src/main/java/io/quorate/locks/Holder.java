package io.quorate.locks;

/**
 * Who holds a lock, or leads.
 *
 * @param owner the name with which its session was opened
 * @param token its fencing token
 */
public record Holder(String owner, long token) {
}
