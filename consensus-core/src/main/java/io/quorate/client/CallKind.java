package io.quorate.client;

import io.quorate.wire.ClientRequest;

/** The kinds of calls, as error messages name them. */
enum CallKind {
    COMMAND(ClientRequest.COMMAND, "command"),
    READ(ClientRequest.READ, "read"),
    CHECK(ClientRequest.READ, "check before a typed command"),
    STATUS(ClientRequest.STATUS, "request for the status"),
    MEMBERS(ClientRequest.MEMBERS, "request for the members"),
    SNAPSHOT(ClientRequest.SNAPSHOT, "request for a snapshot"),
    BACKUP(ClientRequest.BACKUP, "request for a back-up"),
    CHANGE(ClientRequest.CHANGE, "change of members"),
    TRANSFER(ClientRequest.TRANSFER, "transfer of leadership"),
    FOUND(ClientRequest.FOUND, "order to found the cluster"),
    UPGRADE(ClientRequest.UPGRADE, "upgrade"),
    SKIP(ClientRequest.SKIP, "skip of an entry");

    /** The kind of its {@link ClientRequest}. */
    final int code;
    private final String label;

    CallKind(final int code, final String label) {
        this.code = code;
        this.label = label;
    }

    /**
     * Returns advice for a call of this kind whose outcome is unknown; null if repeating it is
     * harmless.
     */
    String remedyInDoubt() {
        return switch (this) {
            case COMMAND -> "read the state before you submit it again";
            case CHANGE -> "look at the members before you ask again";
            case TRANSFER, FOUND, SKIP -> "look at the members' status before you ask again";
            case UPGRADE -> "ask again, which does no harm";
            case READ, CHECK, STATUS, MEMBERS, SNAPSHOT, BACKUP -> null;
        };
    }

    @Override
    public String toString() {
        return label;
    }
}
