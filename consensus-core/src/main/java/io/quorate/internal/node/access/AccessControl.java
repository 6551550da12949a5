package io.quorate.internal.node.access;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.status.ExtendedStatusCodec;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.port.SenderListener;
import io.quorate.port.Transport;
import io.quorate.raft.MembershipChange;
import io.quorate.security.Keyring;
import io.quorate.security.Right;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientRequest;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Decides whether the sender of a request has the right to it, by this member's own list. It counts
 * and logs refusals, and logs what operators ask for. It allocates only for those. For the node's
 * thread.
 */
final class AccessControl {
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Keyring keyring;
    private final Transport transport;
    private final CounterValues counters;
    private final NanoClock clock;
    private final NodeLog log;
    private final Right ofClearText;                     // null: none
    private long refusalDueNs;
    private long unloggedRefusals;
    private String lastOrder = "";
    private long lastOrderNs;

    AccessControl(final Keyring keyring, final Transport transport, final CounterValues counters,
            final NanoClock clock, final NodeLog log) {
        this.keyring = keyring;
        this.transport = transport;
        this.counters = counters;
        this.clock = clock;
        this.log = log;
        refusalDueNs = clock.nanoTime();
        // While members are accepted in clear text, anybody could call itself one.
        ofClearText = keyring.members() == SecurityMode.ACCEPTED ? Right.MEMBER
                : keyring.clients() == SecurityMode.ACCEPTED ? Right.WRITE : null;
    }

    /**
     * Checks that a client has the right to make this request. A key that was just removed from the
     * list has no rights, even while its connection is open.
     *
     * @param key the client's authenticated key; null for clear text
     * @return null if the request is allowed; else the refusal, whose index is the missing right
     */
    OutgoingReply checkClient(final long client, final TrustedKey key,
            final ClientRequest request) {
        final Right held = key == null ? ofClearText : listedRight(key);
        final Right needed = RequiredRights.of(request.kind(), request.level(), request.session());
        final String name = key == null ? SenderListener.UNKNOWN : key.name();
        if (held == null || !held.includes(needed)) {
            final String action = RequiredRights.describe(request.kind(), request.session());
            final String place = place(client);
            // With shards a request waits in a queue, and its key may go with its connection.
            return key == null && place.isEmpty() ? refusal(name, held, needed, action)
                    : deny(name, place, held, needed, action);
        }
        if (needed == Right.ADMIN) {
            logOrder(who(name) + place(client),
                    RequiredRights.describe(request.kind(), request.session())
                            + RequiredRights.argument(request.kind(), request.buffer(),
                                    ClientRequest.bodyOffset(), request.bodyLength()));
        }
        return null;
    }

    /** The key's right according to the newest list; null if the key is no longer listed. */
    private Right listedRight(final TrustedKey key) {
        final TrustedKey listed = keyring.list().find(key.key());
        return listed != null && listed.name().equals(key.name()) ? listed.right() : null;
    }

    /**
     * Checks the rights of a write that a member has forwarded. A write without a sender's name
     * gets the rights of clear text, never those of the forwarding member.
     *
     * @return null if the request is allowed; else the refusal, whose index is the missing right
     */
    OutgoingReply checkForwarded(final int memberId, final String name, final int kind,
            final long session) {
        final Right held = rightOf(name);
        final Right needed = RequiredRights.of(kind, 0, session);
        return held != null && held.includes(needed) ? null
                : deny(name, " through member " + memberId, held, needed,
                        RequiredRights.describe(kind, session));
    }

    /** Checks and logs a command for operators only; returns the refusal, or null if allowed. */
    OutgoingReply checkOrder(final String name, final String action) {
        final Right held = rightOf(name);
        if (held == null || !held.includes(Right.ADMIN)) {
            return deny(name, "", held, Right.ADMIN, action);
        }
        logOrder(who(name), action);
        return null;
    }

    private Right rightOf(final String name) {
        return name.equals(SenderListener.UNKNOWN) ? ofClearText
                : name.equals(SenderListener.MEMBER) ? Right.MEMBER : keyring.list().rightOf(name);
    }

    private String place(final long client) {
        final String address = transport.clientAddress(client);
        return address.isEmpty() ? "" : " at " + address;
    }

    private static String who(final String name) {
        return name.equals(SenderListener.UNKNOWN) ? "a client without a key" : name;
    }

    private OutgoingReply deny(final String name, final String place, final Right held,
            final Right needed, final String action) {
        counters.increment(NodeCounter.DENIED);
        final long nowNs = clock.nanoTime();
        if (nowNs - refusalDueNs >= 0) {
            log.warn("has refused a request: " + who(name) + place
                    + why(name, held, needed, action)
                    + (unloggedRefusals == 0 ? ""
                            : "; " + unloggedRefusals
                                    + " more were refused since the last warning"));
            refusalDueNs = nowNs + LOG_INTERVAL_NS;
            unloggedRefusals = 0;
        } else {
            unloggedRefusals++;
        }
        return refusal(name, held, needed, action);
    }

    private static OutgoingReply refusal(final String name, final Right held, final Right needed,
            final String action) {
        return OutgoingReply.of(Outcome.REFUSED, needed.code(), who(name)
                + why(name, held, needed, action)
                + "; use a key that has this right in the members' security.keys");
    }

    private static String why(final String name, final Right held, final Right needed,
            final String action) {
        return " needs the right " + needed.label() + " to " + action + ", and "
                + (held != null ? "has " + held.label()
                        : name.equals(SenderListener.UNKNOWN) ? "has none" : "is not listed");
    }

    /** Logs an operator's request. Repeats by the same client are logged once a second at most. */
    private void logOrder(final String sender, final String action) {
        final String order = "is asked by " + sender + " to " + action;
        final long nowNs = clock.nanoTime();
        if (!order.equals(lastOrder) || nowNs - lastOrderNs >= LOG_INTERVAL_NS) {
            lastOrder = order;
            lastOrderNs = nowNs;
            log.info(order);
        }
    }

    /**
     * The one rule that says which right a request needs. A kind that is not named here needs
     * {@link Right#ADMIN}, so a new kind is closed until somebody opens it.
     */
    static final class RequiredRights {
        private RequiredRights() {
        }

        /**
         * Returns the access right that a request needs. A command without a session needs the
         * member right, as state machines take it for a member's own. A report needs the admin
         * right, as it reveals settings and log.
         */
        static Right of(final int kind, final int level, final long session) {
            return switch (kind) {
                case ClientRequest.READ, ClientRequest.MEMBERS, ClientRequest.CONNECT -> Right.READ;
                case ClientRequest.STATUS -> switch (level) {
                    case 0, ExtendedStatusCodec.EXPLANATION_LEVEL,
                            ExtendedStatusCodec.COUNTERS_LEVEL,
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
                case ClientRequest.ON_BEHALF -> "act on behalf of others";
                case ClientRequest.CHANGE -> "change the members";
                case ClientRequest.TRANSFER -> "transfer leadership";
                case ClientRequest.SNAPSHOT -> "take a snapshot";
                case ClientRequest.BACKUP -> "save a backup";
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

        private static String wantedMembers(final DirectBuffer body, final int at,
                final int length) {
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
}
