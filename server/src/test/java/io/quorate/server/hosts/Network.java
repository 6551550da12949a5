package io.quorate.server.hosts;

/**
 * Hosts in a {@link Sandbox}, which routes between them. Host N is the network namespace {@code hN}
 * with the address 10.0.N.2 on {@code eth0}; the router's end of its link is {@code toN}.
 */
final class Network {
    static final int PORT = 9001;

    private final Sandbox router;

    Network(final Sandbox router, final int hosts) {
        this.router = router;
        router.assume("mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns"
                + " && echo 1 > /proc/sys/net/ipv4/ip_forward");
        for (int host = 1; host <= hosts; host++) {
            router.assume(("ip netns add hN && ip link add toN type veth peer name eth0 netns hN"
                    + " && ip addr add 10.0.N.1/24 dev toN && ip link set toN up"
                    + " && ip -n hN link set lo up && ip -n hN link set eth0 up"
                    + " && ip -n hN addr add 10.0.N.2/24 dev eth0"
                    + " && ip -n hN route add default via 10.0.N.1").replace("N", "" + host));
            names(host, "10.0.1.2 h1\n10.0.2.2 h2\n10.0.3.2 h3\n");
        }
    }

    /** Writes the lines of a host's {@code /etc/hosts}. */
    void names(final int host, final String lines) {
        router.write("hosts-" + host, "127.0.0.1 localhost\n" + lines);
    }

    /** The command that executes its arguments on that host, whose JVMs cache no names. */
    static String on(final int host) {
        return "ip netns exec h" + host + " env JAVA_TOOL_OPTIONS=-Dsun.net.inetaddr.ttl=0 sh -c"
                + " 'mount --bind hosts-" + host + " /etc/hosts && exec \"$@\"' -";
    }

    /** Writes the files of members 1 to 3, for the hosts of their numbers. */
    Members configure(final String settings) {
        final Members members = new Members(router, 3, "");
        for (final int id : members.ids()) {
            router.write(id + ".properties", "cluster.id = 7\nmember.id = " + id + "\n"
                    + "member.1 = h1:" + PORT + "\nmember.2 = h2:" + PORT + "\n"
                    + "member.3 = h3:" + PORT + "\n"
                    + "directory = data-" + id + "\ndurability = page-cache\nbootstrap = true\n"
                    + "security = off\n" + settings);
        }
        return members;
    }

    /** Starts members 1 to 3 on the hosts of their numbers; later commands run on host 1. */
    Members startMembers(final String settings) {
        final Members members = configure(settings);
        members.ids().forEach(id -> start(members, id));
        members.await("a leader", () -> members.term() > 0);
        members.ids().stream().filter(id -> id != members.leader())
                .forEach(id -> members.awaitLog(id, "follower of member", 1));
        return members;
    }

    static void start(final Members members, final int id) {
        members.wrapIn(on(id)).start(id);
        members.wrapIn(on(1));
    }

    /** Gives a host the address 10.0.N.3 in place of its own, as a new DHCP lease does. */
    void move(final int host) {
        router.run(("ip -n hN addr flush dev eth0 && ip -n hN addr add 10.0.N.3/24 dev eth0"
                + " && ip -n hN route replace default via 10.0.N.1").replace("N", "" + host));
    }

    /** Limits both directions of a host's link; what does not fit into the queue is dropped. */
    void limit(final int host, final int mbits, final int queueBytes) {
        final String shape = " root tbf rate " + mbits + "mbit burst 5000 limit " + queueBytes;
        router.assume("tc qdisc add dev to" + host + shape + " && tc -n h" + host
                + " qdisc add dev eth0" + shape);
    }

    /** The bytes that wait in the queue of a limited link, towards its host. */
    long queuedTo(final int host) {
        return Long.parseLong(router.run("tc -s -j qdisc show dev to" + host)
                .replaceAll("(?s).*\"backlog\":(\\d+).*", "$1"));
    }

    /** The bytes that a host's link has carried towards it. */
    long bytesTo(final int host) {
        return Long.parseLong(router.run("ip netns exec h" + host
                + " cat /sys/class/net/eth0/statistics/rx_bytes"));
    }
}
