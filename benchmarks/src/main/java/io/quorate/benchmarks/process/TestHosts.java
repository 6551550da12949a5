package io.quorate.benchmarks.process;

import io.quorate.benchmarks.relay.Relay;
import io.quorate.results.Links;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Test hosts for a client and some members: a network namespace each, with an Ethernet link of MTU
 * 1500 to a bridge in one more namespace. Nothing changes in the machine's own network.
 *
 * <p>A running JVM cannot move to another namespace. So one JVM creates the hosts and starts a
 * second one {@link #onClient on the client's host}. That one, and every process that it starts,
 * finds the hosts with {@link #client} and {@link #member}.
 */
public final class TestHosts implements AutoCloseable {
    /** Lists the processes that hold the hosts: the client's, then those of the members. */
    private static final String VARIABLE = "QUORATE_TEST_HOSTS";
    /** Names the links that these hosts have. */
    private static final String LINKS_VARIABLE = "QUORATE_TEST_LINKS";
    private static final int CLIENT = 0;
    private static final int MTU = 1500;
    private static final String RELAY = Relay.ON_TEST_HOSTS + ".0.0/16";

    private final Links links;
    private final NetworkNamespace bridge;
    private final List<NetworkNamespace> hosts = new ArrayList<>();

    /** A test host, as seen from another one. */
    private record TestHost(String address, long pid) implements Host {
        @Override
        public List<String> command(final List<String> program) {
            try {
                return NetworkNamespace.entering(pid, false, program);
            } catch (final IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }
    }

    /**
     * Creates hosts for a client and that many members.
     *
     * @throws IOException with the reason, if this user cannot create namespaces on this machine
     */
    public TestHosts(final int members) throws IOException {
        this(members, Links.HOSTS);
    }

    /** Creates hosts with those links, which may lose or reorder datagrams. */
    public TestHosts(final int members, final Links links) throws IOException {
        if (links == Links.SSH) {
            throw SshHosts.notGiven();
        }
        this.links = links;
        bridge = NetworkNamespace.create();
        try {
            bridge.configure("link add name bridge0 type bridge", "link set dev bridge0 up");
            for (int number = CLIENT; number <= members; number++) {
                add(number);
            }
        } catch (final IOException e) {
            close();
            throw e;
        }
    }

    /** Takes a number of members and a program, which it runs on the client's host. */
    public static void main(final String[] arguments) throws IOException {
        final int exitCode;
        try (TestHosts hosts = new TestHosts(Integer.parseInt(arguments[0]))) {
            exitCode = OrphanGuard
                    .run(hosts.onClient(List.of(arguments).subList(1, arguments.length)));
        }
        System.exit(exitCode);
    }

    private void add(final int number) throws IOException {
        final NetworkNamespace host = bridge.createSibling();
        hosts.add(host);
        bridge.configure("link add name port" + number + " mtu " + MTU
                + " type veth peer name eth0 mtu " + MTU + " netns " + host.pid(),
                "link set dev port" + number + " master bridge0 up");
        host.configure("address add " + address(number) + "/24 dev eth0", "link set dev eth0 up",
                "link set dev lo up", number == CLIENT ? "route add local " + RELAY + " dev lo"
                        : "route add " + RELAY + " via " + address(CLIENT));
        if (links != Links.HOSTS) {
            impair(host);
        }
    }

    /**
     * Needs no {@code netem}, which many kernels lack. A segmented send is cut up first, as by a
     * network card, or all its datagrams would share one fate.
     */
    private void impair(final NetworkNamespace host) throws IOException {
        host.configure("link set dev eth0 gso_max_segs 1");
        if (links == Links.HOSTS_LOSSY) {
            host.filter("add table ip lossy",
                    "add chain ip lossy arriving { type filter hook prerouting priority 0; }",
                    "add rule ip lossy arriving meta l4proto udp numgen random mod 100 == 0 drop");
        } else {
            bridge.queue(reordering("dev port" + (hosts.size() - 1)));
        }
    }

    /** Sends the packets whose IP id has six certain bits clear through a queue of 20 Mbit/s. */
    private static String[] reordering(final String device) {
        return new String[] {"qdisc add " + device + " root handle 1: htb default 1 r2q 10000",
            "class add " + device + " parent 1: classid 1:1 htb rate 30gbit burst 1m cburst 1m"
                    + " quantum 60000",
            "class add " + device + " parent 1: classid 1:2 htb rate 20mbit burst 1 cburst 1"
                    + " quantum 1500",
            "filter add " + device + " parent 1: protocol ip u32 match u16 0 0x007e at 4"
                    + " flowid 1:2"};
    }

    private static String address(final int number) {
        return "10.232.0." + (number == CLIENT ? 254 : number);
    }

    /**
     * Chooses the links of a run. The default is test hosts, or loopback if they cannot be made.
     *
     * @param isAsked whether the user has asked for test hosts
     * @param out     hears why the run falls back to loopback
     * @throws BadInputException if test hosts were asked for and cannot be made
     */
    public static Links orLoopback(final boolean isAsked, final PrintWriter out) {
        return orLoopback(isAsked, note -> {
            out.println("note: " + note);
            out.flush();
        });
    }

    /** Does the same, but hands the reason to {@code notes}. */
    public static Links orLoopback(final boolean isAsked, final Consumer<String> notes) {
        try {
            if (!isOnClient()) {
                new TestHosts(1).close();
            }
            return Links.HOSTS;
        } catch (final IOException e) {
            final String why = "cannot create test hosts on this machine (" + e.getMessage() + ")";
            if (isAsked) {
                throw new BadInputException(why + "; "
                        + (ProcFiles.IS_LINUX ? "run as root, allow user namespaces, or " : "")
                        + "use the links 'loopback'", e);
            }
            notes.accept(why + ", so this run uses " + Links.LOOPBACK.description());
            return Links.LOOPBACK;
        }
    }

    /** Prepares a process that runs {@code program} on the client's host. */
    public ProcessBuilder onClient(final List<String> program) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(hosts.get(CLIENT).command(program));
        builder.environment().put(VARIABLE, hosts.stream().map(host -> Long.toString(host.pid()))
                .collect(Collectors.joining(",")));
        builder.environment().put(LINKS_VARIABLE, links.label());
        return builder;
    }

    /** Returns whether this JVM was started on the client's host, or by a process that was. */
    public static boolean isOnClient() {
        return System.getenv(VARIABLE) != null;
    }

    /** Returns the host of the client, which is the one that the measuring JVM runs on. */
    public static Host client(final Links links) {
        return member(links, CLIENT);
    }

    /**
     * Returns the host of a member.
     *
     * @param id from 1
     * @throws IllegalStateException if the links need a test host that this JVM was not given
     */
    public static Host member(final Links links, final int id) {
        if (!links.hasHosts()) {
            return Host.LOOPBACK;
        }
        if (links != Links.HOSTS && !links.label().equals(System.getenv(LINKS_VARIABLE))) {
            throw new IllegalStateException("only \"quorate peers --links " + links.label()
                    + "\" can create such links; set links=hosts");
        }
        final String[] pids = isOnClient() ? System.getenv(VARIABLE).split(",", -1) : new String[0];
        if (id >= pids.length) {
            throw new IllegalStateException("links=hosts needs test host " + id + ", which this JVM"
                    + " was not given; start it with ./quorate, or set links=loopback");
        }
        return new TestHost(address(id), Long.parseLong(pids[id]));
    }

    /** Gives up the hosts. Each one goes away when the last process on it has ended. */
    @Override
    public void close() {
        hosts.forEach(NetworkNamespace::close);
        bridge.close();
    }

    /**
     * A network namespace without a name. An idle process holds it, and that process reads from a
     * pipe of this JVM. However this JVM ends, the pipe closes, and the kernel removes the
     * namespace with its links once no other process runs in it.
     */
    private static final class NetworkNamespace implements AutoCloseable {
        private static final String READY = "ready";

        private final Process holder;
        private final boolean hasUserNamespace;

        private NetworkNamespace(final List<String> unshare, final boolean hasUserNamespace)
                throws IOException {
            this.hasUserNamespace = hasUserNamespace;
            final List<String> command = new ArrayList<>(unshare);
            command.addAll(List.of("sh", "-c", "echo " + READY + "; exec cat"));
            holder = new ProcessBuilder(command).redirectErrorStream(true).start();
            final String answer = holder.inputReader(StandardCharsets.UTF_8).readLine();
            if (!READY.equals(answer)) {
                close();
                throw new IOException(answer == null ? "unshare ended without a message" : answer);
            }
        }

        /** Creates a namespace. Without the privilege for that, it creates a user namespace too. */
        static NetworkNamespace create() throws IOException {
            if (!ProcFiles.IS_LINUX) {
                throw new IOException("they need Linux");
            }
            final String unshare = program("unshare", "util-linux");
            try {
                return new NetworkNamespace(List.of(unshare, "--net"), false);
            } catch (final IOException unprivileged) {
                return new NetworkNamespace(List.of(unshare, "--user", "--map-root-user", "--net"),
                        true);
            }
        }

        /** Creates a namespace with the same owner, so that a link can join the two. */
        NetworkNamespace createSibling() throws IOException {
            return new NetworkNamespace(command(List.of(program("unshare", "util-linux"), "--net")),
                    hasUserNamespace);
        }

        /** The id of the process that holds the namespace, by which other programs name it. */
        long pid() {
            return holder.pid();
        }

        /** Returns the command line with which this JVM runs {@code program} in the namespace. */
        List<String> command(final List<String> program) throws IOException {
            return entering(pid(), hasUserNamespace, program);
        }

        /**
         * Returns the command line that runs {@code program} in the network namespace of a process.
         *
         * @param entersUserNamespace whether the caller is outside the user namespace that owns it
         */
        static List<String> entering(final long pid, final boolean entersUserNamespace,
                final List<String> program) throws IOException {
            final List<String> command = new ArrayList<>(List.of(program("nsenter", "util-linux"),
                    "--target", Long.toString(pid), "--net"));
            if (entersUserNamespace) {
                command.addAll(List.of("--user", "--preserve-credentials"));
            }
            command.add("--");
            command.addAll(program);
            return command;
        }

        /** Runs commands of {@code ip}, such as {@code link set dev lo up}, in the namespace. */
        void configure(final String... commands) throws IOException {
            run(List.of(program("ip", "iproute2"), "-batch", "-"), commands);
        }

        /** Runs commands of {@code tc}, which queues what the namespace sends. */
        void queue(final String... commands) throws IOException {
            run(List.of(program("tc", "iproute2"), "-batch", "-"), commands);
        }

        /** Runs commands of {@code nft}, which filters the namespace's packets. */
        void filter(final String... commands) throws IOException {
            run(List.of(program("nft", "nftables"), "-f", "-"), commands);
        }

        private void run(final List<String> program, final String... lines) throws IOException {
            final Process tool =
                    new ProcessBuilder(command(program)).redirectErrorStream(true).start();
            try (var input = tool.outputWriter(StandardCharsets.UTF_8)) {
                input.write(String.join("\n", lines) + "\n");
            }
            final List<String> output = tool.inputReader(StandardCharsets.UTF_8).lines().toList();
            if (tool.onExit().join().exitValue() != 0) {
                throw new IOException(program.get(0) + " failed: " + String.join(" ", output));
            }
        }

        private static String program(final String name, final String inPackage)
                throws IOException {
            return ProgramFinder.find(name).orElseThrow(() -> new IOException("the program " + name
                    + " is missing; it is in the package " + inPackage)).toString();
        }

        @Override
        public void close() {
            ChildProcess.awaitExit(holder.destroyForcibly());
        }
    }
}
