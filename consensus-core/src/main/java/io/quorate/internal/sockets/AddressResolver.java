package io.quorate.internal.sockets;

import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The socket address of a peer. A name is looked up on a thread of its own, as a name server may be
 * mute for many seconds. Meanwhile, and after a failed lookup, the address found last stays in use.
 * A name may have several addresses, and each is used until a connection to it fails.
 */
public final class AddressResolver {
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private final String text;
    private final Function<String, List<InetSocketAddress>> resolver;
    private final boolean isName;
    private volatile List<InetSocketAddress> found = List.of();
    private InetSocketAddress current;           // null until one was found
    private Thread lookup;                       // null before the first
    private long lookedUpNs;

    /**
     * Looks nothing up yet.
     *
     * @param text     host:port
     * @param resolver {@link #resolveAll}, but in tests
     */
    public AddressResolver(final String text,
            final Function<String, List<InetSocketAddress>> resolver) {
        this.text = text;
        this.resolver = resolver;
        isName = !Address.isNumeric(Address.hostOf(text));
        if (!isName) {
            lookUp();
        }
    }

    public AddressResolver(final String text) {
        this(text, AddressResolver::resolveAll);
    }

    /** Returns all addresses of the host, which may be none. That may take seconds. */
    public static List<InetSocketAddress> resolveAll(final String address) {
        return Address.parse(address).resolveAll();
    }

    /** The address to connect to; null if none was found yet. */
    public InetSocketAddress get() {
        final List<InetSocketAddress> all = found;
        if (!all.isEmpty() && (current == null || !all.contains(current))) {
            current = all.get(0);
        }
        return current;
    }

    public boolean has(final InetSocketAddress address) {
        return found.contains(address);
    }

    /** Goes on to the address after {@code tried}, which may be null, if that is still in use. */
    public void onFailed(final InetSocketAddress tried) {
        if (tried != null && tried.equals(get())) {
            // In an order of its own, because name servers rotate theirs.
            final List<InetSocketAddress> all = found.stream()
                    .sorted(Comparator.comparing(each -> each.getAddress().getHostAddress()))
                    .toList();
            current = all.get((all.indexOf(tried) + 1) % all.size());
        }
    }

    /** Starts a lookup of the name, unless one runs or has begun less than a second ago. */
    public void refresh(final long nowNs) {
        if (isName && (lookup == null || !lookup.isAlive() && nowNs - lookedUpNs >= REFRESH_NS)) {
            lookedUpNs = nowNs;
            lookup = new Thread(this::lookUp, "quorate-lookup " + text);
            lookup.setDaemon(true);
            lookup.start();
        }
    }

    public boolean isLookingUp() {
        return lookup != null && lookup.isAlive();
    }

    @Override
    public String toString() {
        return text;
    }

    private void lookUp() {
        final List<InetSocketAddress> all = resolver.apply(text);
        if (!all.isEmpty()) {
            found = all;
        }
    }
}
