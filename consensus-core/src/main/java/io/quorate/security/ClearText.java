package io.quorate.security;

/**
 * A connection without keys, which {@code security = accepted} allows and {@code required} would
 * end.
 *
 * @param memberId the member at its other end; 0 for a client
 * @param address  of the other end, as far as it is known
 * @param reason   why it has no keys, in words
 */
public record ClearText(int memberId, String address, String reason) {
    /** Names the other end and the reason. */
    @Override
    public String toString() {
        return (memberId == 0 ? "a client" : "member " + memberId)
                + (address.isEmpty() ? "" : " at " + address) + " (" + reason + ")";
    }
}
