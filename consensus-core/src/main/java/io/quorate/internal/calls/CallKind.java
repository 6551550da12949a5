package io.quorate.internal.calls;

import io.quorate.wire.ClientRequest;

/** The kinds of calls, as error messages name them, and what to do if one ends in doubt. */
public enum CallKind {
    READ(ClientRequest.READ, "read", null),
    BACKGROUND_READ(ClientRequest.READ, "read", null),
    CHECK(ClientRequest.READ, "check before a typed command", null),
    STATUS(ClientRequest.STATUS, "request for the status", null),
    MEMBERS(ClientRequest.MEMBERS, "request for the members", null),
    /** Like {@link #MEMBERS}, but the client goes on asking until the leader itself answers. */
    LEADER(ClientRequest.MEMBERS, "request", null),
    SNAPSHOT(ClientRequest.SNAPSHOT, "request for a snapshot", null),
    BACKUP(ClientRequest.BACKUP, "request for a backup", null),
    COMMAND(ClientRequest.COMMAND, "command", "read the state before you submit it again"),
    URGENT(ClientRequest.COMMAND, "command", "submit it again"),
    CHANGE(ClientRequest.CHANGE, "change of members",
            "check the list of members before you try again"),
    TRANSFER(ClientRequest.TRANSFER, "transfer of leadership", CallKind.LOOK_AT_STATUS),
    FOUND(ClientRequest.FOUND, "request to found the cluster", CallKind.LOOK_AT_STATUS),
    SKIP(ClientRequest.SKIP, "request to skip an entry", CallKind.LOOK_AT_STATUS),
    UPGRADE(ClientRequest.UPGRADE, "upgrade", "try again, and do not go back to an old build");

    private static final String LOOK_AT_STATUS = "check the members' status before you try again";

    /** The kind of its {@link ClientRequest}. */
    public final int code;
    /** Whether executing it twice does no harm, so that it is never in doubt. */
    public final boolean isRepeatable;
    public final String remedyInDoubt;
    private final String label;

    CallKind(final int code, final String label, final String remedyInDoubt) {
        this.code = code;
        this.label = label;
        this.remedyInDoubt = remedyInDoubt;
        isRepeatable = remedyInDoubt == null;
    }

    @Override
    public String toString() {
        return label;
    }
}
