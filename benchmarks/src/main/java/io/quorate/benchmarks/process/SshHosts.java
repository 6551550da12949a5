package io.quorate.benchmarks.process;

import io.quorate.results.Json;
import io.quorate.results.host.Environment;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import tools.jackson.core.type.TypeReference;

/**
 * The user's own hosts, one for each member, for the time of a command. The command logs in to
 * each, copies its class path there, and checks the network. Its logins stay open, and the copies
 * go with them.
 *
 * <p>Every process that is started {@link #onClient on the client}, and every process that this one
 * starts, finds the hosts with {@link Host#ofMember}. Such a JVM logs in again, and whatever it has
 * started or written there goes when it ends.
 */
public final class SshHosts implements AutoCloseable {
    /** Names the file of a {@link Session}. Other builds read it too, so only add to that. */
    private static final String VARIABLE = "QUORATE_SSH_HOSTS";
    private static final int PINGS = 21;
    private static List<SshHost> inherited;              // guarded by the class; null before a use

    private final Queue<SshHost> opened = new ConcurrentLinkedQueue<>();
    private final TempDataDirectory temporary =
            TempDataDirectory.in(TempDataDirectory.parent(""), "ssh");
    private final Session session;

    /** What the benchmarks of a command send, besides TCP from everybody to each host. */
    public enum Traffic {
        TCP, UDP_BETWEEN_HOSTS, UDP_WITH_CLIENT
    }

    /** What a command hands on to its forks. */
    record Session(List<SshTarget> targets, String clientAddress, List<Environment> facts) {
    }

    /**
     * Logs in to the hosts, and prepares them.
     *
     * @param progress hears a line for each step
     * @throws BadInputException if a host cannot be used, is named twice, or cannot be reached
     */
    public SshHosts(final List<SshTarget> targets, final Traffic traffic,
            final Consumer<String> progress) {
        try {
            progress.accept("logging in to " + targets.size() + " host"
                    + (targets.size() == 1 ? "" : "s") + ", and copying the suite there");
            final List<SshHost> hosts = logIn(targets, opened);
            requireDistinct(hosts);
            progress.accept("checking that the hosts and this machine can reach each other");
            final String client = HostNetwork.addressTowards(hosts.get(0).target());
            final List<Map<String, String>> network =
                    NetworkCheck.run(Host.at(client), hosts, traffic);
            session = new Session(hosts.stream().map(SshHost::target).toList(), client,
                    inParallel(hosts, host -> factsOf(host, network.get(hosts.indexOf(host)))));
            Json.write(file(), session);
            for (int i = 0; i < hosts.size(); i++) {
                progress.accept("member " + (i + 1) + " runs on " + targets.get(i).name() + " at "
                        + hosts.get(i).address() + ": " + session.facts.get(i).summary());
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Adds each login to {@code opened}, so that they can be closed also if one fails. */
    private static List<SshHost> logIn(final List<SshTarget> targets, final Queue<SshHost> opened) {
        return inParallel(targets, target -> {
            final SshHost host = new SshHost(target);
            opened.add(host);
            return host;
        });
    }

    /** Applies a function to all at once, and throws the first failure after all have ended. */
    static <T, R> List<R> inParallel(final List<T> all, final Function<T, R> function) {
        final List<CompletableFuture<R>> results = all.stream().map(each -> CompletableFuture
                .supplyAsync(() -> function.apply(each), SshProcess::inBackground)).toList();
        results.forEach(result -> result.exceptionally(failure -> null).join());
        final List<R> values = new ArrayList<>();
        results.forEach(result -> values.add(AgentConnection.await(result)));
        return values;
    }

    private static void requireDistinct(final List<SshHost> hosts) {
        final Map<String, SshHost> seen = new HashMap<>();
        for (final SshHost host : hosts) {
            for (final String identity : List.of(host.call(SshHosts::identity), host.address())) {
                final SshHost same = seen.put(identity, host);
                if (same != null) {
                    throw new BadInputException(same.target().name() + " and "
                            + host.target().name() + (identity.equals(host.address())
                                    ? " both have the address " + identity : " are the same host")
                            + "; each member needs a host and an address of its own");
                }
            }
        }
    }

    /** Containers on one kernel count as different hosts, because their networks differ. */
    private static String identity() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                + Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
    }

    private static Environment factsOf(final SshHost host, final Map<String, String> connects) {
        final Path directory = Path.of(host.target().directory());
        final String address = host.address();
        final Map<String, Map<String, String>> sections = new LinkedHashMap<>(
                host.call(() -> Environment.captureHost(directory).sections()));
        final Map<String, String> network = new TreeMap<>(sections.get("network"));
        network.putAll(host.call(() -> HostNetwork.interfaceFacts(address)));
        network.putAll(connects);
        network.put("ssh_round_trip_us", Long.toString(LongStream.generate(host::roundTripNs)
                .limit(PINGS).sorted().toArray()[PINGS / 2] / 1000));
        sections.put("network", network);
        return new Environment(sections);
    }

    private Path file() {
        return temporary.path().resolve("hosts.json");
    }

    /** Returns the facts of each host, for {@code RunFolder.addHosts}. */
    public List<Environment> facts() {
        return session.facts;
    }

    /** Returns the host of a member, from 1, for a look such as whether a program is installed. */
    public Host host(final int id) {
        return opened.stream().filter(host -> host.target().equals(session.targets.get(id - 1)))
                .findAny().orElseThrow();
    }

    /** Prepares a process that runs {@code program} on this machine, and is given the hosts. */
    public ProcessBuilder onClient(final List<String> program) {
        final ProcessBuilder builder = new ProcessBuilder(program);
        builder.environment().put(VARIABLE, file().toAbsolutePath().toString());
        return builder;
    }

    /** Returns whether this JVM was given hosts. */
    public static boolean isOnClient() {
        return System.getenv(VARIABLE) != null;
    }

    /** Returns the facts of the hosts that this JVM was given; empty if it has none. */
    public static List<Environment> givenFacts() {
        return isOnClient() ? given().facts : List.of();
    }

    private static Session given() {
        if (!isOnClient()) {
            throw notGiven();
        }
        return Json.read(Path.of(System.getenv(VARIABLE)), new TypeReference<>() {});
    }

    /** The error for {@code links=ssh} without hosts. */
    public static BadInputException notGiven() {
        return new BadInputException("links=ssh needs your own hosts; name them with --hosts, as in"
                + " \"quorate run DeployedCommits --hosts a,b,c\"");
    }

    static Host client() {
        return Host.at(given().clientAddress);
    }

    /** Returns the host of a member, from 1. The first call logs in to all hosts. */
    static synchronized Host member(final int id) {
        if (inherited == null) {
            final Queue<SshHost> opened = new ConcurrentLinkedQueue<>();
            // The next fork must not start while the hosts still clean up.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> closeAll(opened), "log out"));
            inherited = logIn(given().targets, opened);
            inherited.forEach(SshHost::printLoss);
        }
        if (id > inherited.size()) {
            throw new BadInputException("member " + id + " needs a host, but --hosts names only "
                    + inherited.size());
        }
        return inherited.get(id - 1);
    }

    private static void closeAll(final Queue<SshHost> hosts) {
        inParallel(List.copyOf(hosts), host -> {
            host.close();
            return host;
        });
    }

    /** Logs out, and waits until the hosts have deleted the copies. */
    @Override
    public void close() {
        closeAll(opened);
        temporary.close();
    }
}
