package io.quorate.security;

import io.quorate.internal.links.LivenessLinkTokens;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

/**
 * The security of one member or client: its modes, its own key, and the keys that it trusts. The
 * list may change while the keyring is in use; the rest is fixed. Any thread may call.
 * <pre>
 *   Keyring keys = Keyring.load(SecurityMode.REQUIRED, Path.of("shop.key"), Path.of("keys"));
 *   QuorateClient client = QuorateClient.connect(cluster.security(keys));
 * </pre>
 */
public final class Keyring {
    /** No keys: {@code security = off}. */
    public static final Keyring OFF = new Keyring(SecurityMode.OFF, SecurityMode.OFF, null, null);
    /**
     * No keys, and no word on security either, so that a member may serve only its own host.
     *
     * @hidden
     */
    public static final Keyring LOOPBACK_ONLY =
            new Keyring(SecurityMode.OFF, SecurityMode.OFF, null, null);

    private final SecurityMode members;
    private final SecurityMode clients;
    private final OwnKey own;                            // null if off
    private final KeyListReloader current;                   // null if off
    private final LivenessLinkTokens<PeerKey> linkNumbers = new LivenessLinkTokens<>();

    private Keyring(final SecurityMode members, final SecurityMode clients, final OwnKey own,
            final KeyListReloader current) {
        this.members = members;
        this.clients = clients;
        this.own = own;
        this.current = current;
    }

    /**
     * Creates a keyring with a list of keys that only {@link #replace} changes.
     *
     * @throws KeyException if the list has no member's key
     */
    public static Keyring of(final SecurityMode mode, final OwnKey own, final KeyList list) {
        return mode == SecurityMode.OFF ? OFF
                : new Keyring(mode, mode, Objects.requireNonNull(own), new KeyListReloader(list));
    }

    /**
     * Loads a keyring from the files of {@code security.key} and {@code security.keys}. While a
     * member or a client uses it, a change of the list's file takes effect within a second, or
     * after five if the file looks half written; docs/operate/security.md has the rule.
     *
     * @throws KeyException naming the file that cannot be used
     */
    public static Keyring load(final SecurityMode mode, final Path ownKey, final Path list) {
        return mode == SecurityMode.OFF ? OFF
                : new Keyring(mode, mode, OwnKey.load(ownKey), new KeyListReloader(list));
    }

    /**
     * Returns a copy with another security mode for clients, as {@code security.clients} sets it.
     *
     * @throws KeyException if the mode differs from the members' and is stricter or off
     */
    public Keyring withClients(final SecurityMode mode) {
        if (mode == clients) {
            return this;
        }
        if (mode == SecurityMode.OFF || mode.compareTo(members) > 0) {
            throw new KeyException("security.clients = " + mode.label() + " cannot be combined with"
                    + " security = " + members.label() + "; the two may differ only if security ="
                    + " required and security.clients = accepted");
        }
        return new Keyring(members, mode, own, current);
    }

    /** Whether keys are used at all. */
    public boolean isOn() {
        return members != SecurityMode.OFF;
    }

    /**
     * Returns the security mode of connections to members, from other members or from this client.
     */
    public SecurityMode members() {
        return members;
    }

    /** The mode of the connections that clients open to this member. */
    public SecurityMode clients() {
        return clients;
    }

    /**
     * Returns the private key of this member or client.
     *
     * @throws IllegalStateException if security is off
     */
    public OwnKey own() {
        requireOn();
        return own;
    }

    /**
     * Returns the current list of trusted keys: a new object after each change, and empty if
     * security is off.
     */
    public KeyList list() {
        return current == null ? KeyList.EMPTY : current.list();
    }

    /**
     * Replaces the list of trusted keys. Connections whose keys are not in {@code next} end within
     * a second.
     *
     * @throws KeyException          if it would cost a member that uses this keyring its majority;
     *                               the old list stays
     * @throws IllegalStateException if the list comes from a file, or security is off
     */
    public void replace(final KeyList next) {
        requireOn();
        current.replace(next);
    }

    private void requireOn() {
        if (!isOn()) {
            throw new IllegalStateException("security = off has no keys");
        }
    }

    /** Returns why the newest list was refused; empty if it is in use. */
    public Optional<String> refusal() {
        return Optional.ofNullable(current == null ? null : current.refusal());
    }

    /** How many new lists were refused. */
    public long refusals() {
        return current == null ? 0 : current.refusals();
    }

    /**
     * Starts reloading the list of keys when its file changes. {@code guard} gets the list in force
     * and each new one, and returns why that must not be used; null if it may.
     *
     * @return an idempotent action that stops this
     * @hidden
     */
    public Runnable watch(final BiFunction<KeyList, KeyList, String> guard) {
        if (current == null) {
            return () -> {};
        }
        final AtomicBoolean isEnded = new AtomicBoolean();
        current.addUser(guard);
        return () -> {
            if (isEnded.compareAndSet(false, true)) {
                current.removeUser(guard);
            }
        };
    }

    /**
     * Returns the random tokens that authenticate this member's or client's TCP liveness links.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public LivenessLinkTokens<PeerKey> linkNumbers() {
        return linkNumbers;
    }

    /** Names the modes and the public key. */
    @Override
    public String toString() {
        return "security = " + members.label() + (!isOn() ? ""
                : ", security.clients = " + clients.label() + ", key " + own.publicKey());
    }
}
