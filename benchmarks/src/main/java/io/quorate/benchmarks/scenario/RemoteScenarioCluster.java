package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.cluster.TransferInjector;
import io.quorate.benchmarks.remote.ExternalFaultInjector;
import io.quorate.benchmarks.remote.RemoteStatusPoller;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.node.NodeCounter;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.RemoteCluster;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Runs a scenario on members that run elsewhere, with their own settings. Their status is requested
 * over the network; an {@link ExternalFaultInjector} injects the faults. Observations are late by a
 * round trip and 1 ms within two seconds of a fault, and by 10 ms at other times, as each request
 * costs the members work.
 */
final class RemoteScenarioCluster implements ClusterUnderTest {
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long USUAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long EAGER_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long EAGERNESS_NS = TimeUnit.SECONDS.toNanos(2);

    private final RemoteCluster cluster;
    private final ExternalFaultInjector injector;             // null where nothing is struck by one
    private final List<RemoteStatusPoller> members = new ArrayList<>();
    private final BitSet down = new BitSet();            // those that were ended, or stand still
    private final TransferInjector operator;
    private long eagerUntilNs = System.nanoTime();

    /** Takes ownership of the injector. */
    RemoteScenarioCluster(final RemoteCluster cluster, final ExternalFaultInjector injector) {
        this.cluster = cluster;
        this.injector = injector;
        try {
            for (final Peer member : cluster.members()) {
                members.add(new RemoteStatusPoller(cluster, member));
            }
            operator = new TransferInjector(RemoteCluster.connect(
                    cluster.client().callTimeout(TransferInjector.TIMEOUT).inline(),
                    cluster.members()));
        } catch (final RuntimeException e) {
            CloseHelper.closeAll(members);
            throw e;
        }
    }

    /**
     * Refuses a scenario that does not fit the cluster, or that has faults which the injector does
     * not know.
     *
     * @throws BadInputException if the input is invalid
     */
    static void requirePossible(final Scenario scenario, final RemoteCluster cluster,
            final ExternalFaultInjector injector) {
        if (scenario.shards() > 1 || cluster.shards() > 1) {
            throw new BadInputException("--cluster does not support shards, in the scenario or in"
                    + " the cluster; leave out --cluster, or use shards = 1 in both");
        }
        for (int id = 1; id <= Math.max(scenario.members(), cluster.members().size()); id++) {
            if (id > scenario.members() || id > cluster.members().size()
                    || cluster.members().get(id - 1).id() != id
                    || cluster.isObserver(cluster.members().get(id - 1)) != id > scenario.nodes()) {
                throw new BadInputException("the scenario needs voters 1 to " + scenario.nodes()
                        + (scenario.observers() == 0 ? "" : " and observers up to id "
                                + scenario.members())
                        + ", but " + cluster.file() + " lists " + names(cluster) + ": set nodes and"
                        + " observers in your own scenario file, or choose another scenario");
            }
        }
        for (final ScenarioStep step : scenario.steps()) {
            if (step instanceof ScenarioStep.Strike strike && strike.fault() != Fault.TRANSFER
                    && (injector == null || !injector.can(strike.fault()))) {
                throw new BadInputException("fault " + strike.fault().label() + " needs an injector"
                        + " on a remote cluster, but " + (injector == null
                                ? "there is none: name one with --injector"
                                : injector + " does not support this fault"));
            }
        }
    }

    private static String names(final RemoteCluster cluster) {
        return String.join(", ", cluster.members().stream().map(member -> member.id()
                + (cluster.isObserver(member) ? " (observer)" : "")).toList());
    }

    @Override
    public String label() {
        return "a remote cluster (" + cluster.file() + ") with its own settings";
    }

    @Override
    public void turn(final boolean isIdle) {
        operator.turn();
        if (injector != null) {
            injector.turn();
        }
        final long everyNs = eagerUntilNs - System.nanoTime() > 0 ? EAGER_NS : USUAL_NS;
        int work = 0;
        for (int i = 0; i < members.size(); i++) {
            work += members.get(i).turn(everyNs);
        }
        if (isIdle && work == 0) {
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    @Override
    public boolean showsSuspicion() {
        return false;                                    // a status lacks it
    }

    @Override
    public boolean runs(final int id) {
        return !down.get(id) && members.get(id - 1).isHeard();
    }

    @Override
    public long counter(final int id, final NodeCounter counter) {
        return members.get(id - 1).counter(counter);
    }

    @Override
    public void strike(final int id, final Fault fault, final FaultStrength by, final long forNs) {
        eagerUntilNs = System.nanoTime() + EAGERNESS_NS;
        if (fault == Fault.TRANSFER) {
            operator.transfer();
            return;
        }
        injector.strike(id, fault, by);
        if (fault.endsProcess() || fault == Fault.PAUSE) {
            down.set(id);
            members.get(id - 1).forget();
        }
    }

    @Override
    public void mend(final int id, final Fault fault) {
        injector.mend(id, fault);
        if (down.get(id)) {
            members.get(id - 1).forget();
            down.clear(id);
        }
    }

    @Override
    public ClientBuilder client() {
        return cluster.client();
    }

    @Override
    public QuorateClient connect(final ClientBuilder builder) {
        return RemoteCluster.connect(builder, cluster.members());
    }

    /** Runs one cycle and checks nothing more, as the states of remote members cannot be read. */
    @Override
    public void verify() {
        turn(false);
    }

    @Override
    public void close() {
        CloseHelper.close(injector);
        CloseHelper.closeAll(members);
        operator.close();
    }

    @Override
    public String keyPrefix() {
        return "quorate-scenario/";
    }
}
