package io.quorate.node.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.node.status.ExtendedStatusCodec;
import io.quorate.raft.MembershipChange;
import io.quorate.security.Right;
import io.quorate.wire.ClientRequest;
import java.util.Locale;
import org.agrona.DirectBuffer;

/**
 * The one rule that says which right a request needs. A kind that is not named here needs
 * {@link Right#ADMIN}, so a new kind is closed until somebody opens it.
 */
final class RequiredRights {
    private RequiredRights() {
    }

    /**
     * Returns the access right that a request needs. A command without a session needs the member
     * right, as state machines take it for a member's own. A report needs the admin right, as it
     * reveals settings and log.
     */
    static Right of(final int kind, final int level, final long session) {
        return switch (kind) {
            case ClientRequest.READ, ClientRequest.MEMBERS, ClientRequest.CONNECT -> Right.READ;
            case ClientRequest.STATUS -> switch (level) {
                case 0, ExtendedStatusCodec.EXPLANATION_LEVEL, ExtendedStatusCodec.COUNTERS_LEVEL,
                        ExtendedStatusCodec.SECURITY_LEVEL -> Right.READ;
                default -> Right.ADMIN;
            };
            case ClientRequest.OPEN_SESSION, ClientRequest.KEEP_ALIVE,
                    ClientRequest.CLOSE_SESSION -> Right.WRITE;
            case ClientRequest.COMMAND, ClientRequest.COMMANDS ->
                session == 0 ? Right.MEMBER : Right.WRITE;
            case ClientRequest.ON_BEHALF -> Right.MEMBER;
            default -> Right.ADMIN;
        };
    }

    /** Describes a request as a verb phrase for messages, such as "list the members". */
    static String describe(final int kind, final long session) {
        return switch (kind) {
            case ClientRequest.READ -> "read";
            case ClientRequest.MEMBERS -> "list the members";
            case ClientRequest.STATUS -> "get a report";
            case ClientRequest.OPEN_SESSION, ClientRequest.KEEP_ALIVE,
                    ClientRequest.CLOSE_SESSION -> "write";
            case ClientRequest.COMMAND, ClientRequest.COMMANDS ->
                session == 0 ? "write without a session" : "write";
            case ClientRequest.ON_BEHALF -> "speak for others";
            case ClientRequest.CHANGE -> "change the members";
            case ClientRequest.TRANSFER -> "transfer leadership";
            case ClientRequest.SNAPSHOT -> "take a snapshot";
            case ClientRequest.BACKUP -> "save a back-up";
            case ClientRequest.SKIP -> "skip an entry";
            case ClientRequest.UPGRADE -> "upgrade the cluster";
            case ClientRequest.FOUND -> "found the cluster";
            default -> "make a request of kind " + kind;
        };
    }

    /** Describes the argument of an admin request for the log; empty if it has no valid one. */
    static String argument(final int kind, final DirectBuffer body, final int at,
            final int length) {
        if (kind == ClientRequest.TRANSFER && length == Integer.BYTES) {
            final int to = body.getInt(at, LITTLE_ENDIAN);
            return to == 0 ? "" : " to member " + to;
        } else if (kind == ClientRequest.SKIP && length >= Long.BYTES) {
            return ": " + body.getLong(at, LITTLE_ENDIAN);
        }
        return kind == ClientRequest.CHANGE ? wantedMembers(body, at, length) : "";
    }

    private static String wantedMembers(final DirectBuffer body, final int at, final int length) {
        try {
            return " to " + MembershipChange.decode(body, at, length).members().stream()
                    .map(RequiredRights::describeMember).toList();
        } catch (final IllegalArgumentException | IllegalStateException malformed) {
            return "";                                   // the request itself is refused for it
        }
    }

    /** Names all that a change can alter. The address is a client's text, so it is masked. */
    private static String describeMember(final MembershipChange.Wanted member) {
        return member.role().name().toLowerCase(Locale.ROOT) + " " + member.id()
                + (member.address().isEmpty() ? ""
                        : " at " + member.address().replaceAll("[^!-~]", "?"))
                + " with priority " + member.priority();
    }
}
