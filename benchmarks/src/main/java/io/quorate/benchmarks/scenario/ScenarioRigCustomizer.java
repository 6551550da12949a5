package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeConfig;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Gives the members of a rig the scenario's settings and a key-value store. */
final class ScenarioRigCustomizer implements RigCustomizer {
    private final NodeConfig config;
    private final LoadPlan load;

    ScenarioRigCustomizer(final Scenario scenario) {
        config = scenario.config();
        load = scenario.load();
    }

    /** Wraps {@code machine} so that each command also goes to a new key-value store. */
    @Override
    public StateMachine machine(final int member, final StateMachine machine) {
        final KeyValueMachine store = load.store();
        return new StateMachine() {
            @Override
            public int apply(final long index, final DirectBuffer command, final int offset,
                    final int length, final MutableDirectBuffer reply) {
                machine.apply(index, command, offset, length, reply);
                return store.apply(index, command, offset, length, reply);
            }

            @Override
            public int query(final DirectBuffer query, final int offset, final int length,
                    final MutableDirectBuffer reply) {
                return store.query(query, offset, length, reply);
            }
        };
    }

    @Override
    public RaftConfig config(final RaftConfig usual) {
        return RigCustomizer.withSettingsOf(config.raft(), usual);
    }

    @Override
    public IngressConfig ingress(final IngressConfig usual) {
        return config.ingress();
    }

    @Override
    public HealthLimits health(final HealthLimits usual) {
        return config.health();
    }

    @Override
    public long probeNs(final long usual) {
        return config.isDiskAsked() ? config.disk().probeNs() : 0;
    }

    @Override
    public boolean keepsLog() {
        return true;
    }

    @Override
    public boolean hasFaults() {
        return true;
    }
}
