package io.quorate.locks;

import io.quorate.client.Channel;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import java.nio.file.Path;

/** The three members of a {@link SimulatedWorld}, in virtual time, and the faults that hit them. */
interface SimulatedMembers {
    int COUNT = 3;

    /** The settings of member {@code self}. */
    static NodeConfig config(final int self) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(1).self(self).bootstrap(true)
                .directory(Path.of("unused")).set("max-command", "1KiB").set("heartbeat", "50ms")
                .set("election-timeout", "300ms..600ms").set("snapshot.entries", "100")
                .set("snapshot.keep", "10").set("locks.max-timeout", "4s");
        for (int id = 1; id <= COUNT; id++) {
            config.member(id, "127.0.0.1:" + id);
        }
        return config.build();
    }

    long nowNs();

    /** Runs the members for a millisecond. */
    void step();

    /** The connection that all clients share. */
    Channel way();

    /** Begins a fault; returns for how long it lasts. */
    long strike();

    /** A hash that is the same in every run of a seed. */
    long hash();
}
