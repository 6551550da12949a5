package io.quorate.security;

import java.util.List;

/** The keys of three members and a client, and the list that has them all. */
public final class ClusterKeys {
    public static final String CLIENT = "shop";

    private final List<OwnKey> members =
            List.of(OwnKey.generate(), OwnKey.generate(), OwnKey.generate());
    private final OwnKey client = OwnKey.generate();

    public OwnKey member(final int id) {
        return members.get(id - 1);
    }

    public OwnKey client() {
        return client;
    }

    public TrustedKey lineOf(final int id) {
        return TrustedKey.member(member(id).publicKey(), "member" + id, id);
    }

    public KeyList list() {
        return KeyList.of(lineOf(1), lineOf(2), lineOf(3),
                TrustedKey.client(client.publicKey(), CLIENT, Right.ADMIN));
    }

    /** A new keyring for a member. */
    public Keyring ofMember(final int id, final SecurityMode mode) {
        return Keyring.of(mode, member(id), list());
    }

    /** A new keyring for the client. */
    public Keyring ofClient(final SecurityMode mode) {
        return Keyring.of(mode, client, list());
    }
}
