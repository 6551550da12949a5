package io.quorate.internal.aeron.streams;

import io.aeron.exceptions.AeronException;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.ErrorHandler;

/**
 * Looks up the addresses of members and then has them connected. Each host name is looked up on its
 * own thread, as a name service may take seconds. If a look-up or the connection fails, it is tried
 * again a second later. For one thread.
 */
public final class PeerAddressLookups {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Function<Peer, String> resolver;
    private final Predicate<Peer> isNumber;
    private final ErrorHandler errors;
    private final Map<Integer, Lookup> underWay = new TreeMap<>();

    /** One look-up. */
    private record Lookup(Peer peer, FutureTask<String> task) {
    }

    /**
     * Creates it without look-ups.
     *
     * @param resolver returns the address of a member or throws; may take seconds
     * @param isNumber whether the member has an IP address, so that the resolver does not wait
     * @param errors   receives each failure
     */
    public PeerAddressLookups(final Function<Peer, String> resolver, final Predicate<Peer> isNumber,
            final ErrorHandler errors) {
        this.resolver = resolver;
        this.isNumber = isNumber;
        this.errors = errors;
    }

    /** Starts to look up {@code peer}, replacing a look-up for the same id at another address. */
    public void expect(final Peer peer, final long nowNs) {
        final Lookup known = underWay.get(peer.id());
        if (known == null || !isSame(known.peer, peer)) {
            begin(peer, nowNs);
        }
    }

    /** Looks up a host name again, as its IP address may have changed. */
    public void lookUpAgain(final Peer peer, final long nowNs) {
        if (!isNumber.test(peer)) {
            expect(peer, nowNs);
        }
    }

    /** Whether both are the same member at the same address; an empty address means no change. */
    public static boolean isSame(final Peer known, final Peer wanted) {
        return known.equals(wanted) || known.id() == wanted.id() && wanted.address().isEmpty();
    }

    private void begin(final Peer peer, final long atNs) {
        final FutureTask<String> task = new FutureTask<>(() -> resolver.apply(peer));
        underWay.put(peer.id(), new Lookup(peer, task));
        if (isNumber.test(peer) && atNs - System.nanoTime() <= 0) {
            task.run();
        } else {
            final Thread thread = new Thread(() -> {
                pauseUntil(atNs);
                task.run();
            }, "quorate-name " + peer.address());
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void pauseUntil(final long atNs) {
        long leftNs = atNs - System.nanoTime();
        while (leftNs > 0) {
            LockSupport.parkNanos(leftNs);
            leftNs = atNs - System.nanoTime();
        }
    }

    /** Drops the look-ups of members that are not in {@code wanted}. */
    public void keep(final List<Peer> wanted) {
        underWay.values().removeIf(lookup ->
                wanted.stream().noneMatch(peer -> isSame(lookup.peer, peer)));
    }

    /**
     * Passes on the members whose address is known by now.
     *
     * @param onKnown connects a member; if it throws, the member is looked up again later
     */
    public void pollResolved(final long nowNs, final BiConsumer<Peer, String> onKnown) {
        for (final Lookup lookup : List.copyOf(underWay.values())) {
            if (lookup.task.isDone()) {
                underWay.remove(lookup.peer.id());
                end(lookup, nowNs, onKnown);
            }
        }
    }

    private void end(final Lookup lookup, final long nowNs,
            final BiConsumer<Peer, String> onKnown) {
        try {
            onKnown.accept(lookup.peer, lookup.task.get());
        } catch (final ExecutionException unknown) {
            errors.onError(unknown.getCause());
            begin(lookup.peer, nowNs + RETRY_NS);
        } catch (final TransportException | AeronException unreachable) {
            errors.onError(unreachable);
            begin(lookup.peer, nowNs + RETRY_NS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();          // cannot happen: the task is done
        }
    }

    /** How many look-ups are going on. */
    public int underWay() {
        return underWay.size();
    }
}
