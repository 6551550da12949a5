package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.settings.FaultSwitches;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where each member listens, and what each member's file says about the others. An address names a
 * host by a number, which is never used twice. A run without faults of addresses has none: there a
 * frame reaches the member that it is sent to.
 */
public final class SimulatedAddresses {
    /** The host of all frames in a run without addresses. */
    static final int ANY_HOST = 0;
    private static final String PREFIX = "host";
    private static final String PORT = ":9000";

    private final boolean isOn;
    private final int[][] files;                         // by owner, by member: a host
    private int newestHost;

    SimulatedAddresses(final FaultSwitches faults, final int nodes) {
        isOn = faults.has(Fault.MOVED_MEMBER) || faults.has(Fault.DIFFERING_FILES)
                || faults.has(Fault.CLONE);
        files = new int[nodes + 1][];
        for (int owner = 0; owner <= nodes; owner++) {
            files[owner] = IntStream.rangeClosed(0, nodes).toArray();
        }
        newestHost = nodes;
    }

    /** Whether members have addresses in this run. */
    public boolean isOn() {
        return isOn;
    }

    /** A host that nobody has used. */
    public int newHost() {
        return ++newestHost;
    }

    /** Returns the host at which member {@code id} listens, as its own configuration file says. */
    int hostOf(final int id) {
        return files[id][id];
    }

    /**
     * Sets the host of {@code member} in the configuration file of {@code owner}. The owner reads
     * the file at its next start, and must be down if its own host changes.
     */
    public void write(final int owner, final int member, final int host) {
        files[owner][member] = host;
    }

    /** Writes the correct address of every member into the configuration file of {@code owner}. */
    public void correct(final int owner) {
        for (int member = 1; member < files.length; member++) {
            write(owner, member, hostOf(member));
        }
    }

    /** The address at which that member listens. */
    public String of(final int id) {
        return ofHost(hostOf(id));
    }

    /** The address of a host; empty in a run without addresses. */
    String ofHost(final int host) {
        return isOn ? PREFIX + host + PORT : "";
    }

    int hostAt(final String address) {
        return !isOn ? ANY_HOST : address.isEmpty() ? -1
                : Integer.parseInt(address, PREFIX.length(), address.length() - PORT.length(), 10);
    }

    /**
     * Returns all members with the addresses that the configuration file of {@code owner} lists.
     */
    List<Peer> file(final int owner) {
        return IntStream.range(1, files.length)
                .mapToObj(member -> new Peer(member, ofHost(files[owner][member]))).toList();
    }

    /**
     * Returns {@code members} with the addresses that the configuration file of {@code owner}
     * lists.
     */
    Configuration asInFile(final int owner, final Configuration members) {
        return !isOn ? members : Configuration.of(members.members().stream()
                .map(m -> new Configuration.Member(m.id(), m.identity(), m.before(), m.after(),
                        m.priority(), ofHost(files[owner][m.id()]))).toList());
    }
}
