package io.quorate.internal.sim.cluster;

import io.quorate.detector.Detection;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sim.settings.RandomSettings;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.IngressConfig;
import io.quorate.node.SnapshotPolicy;
import io.quorate.raft.Configuration;
import io.quorate.session.SessionLimits;
import io.quorate.sim.Fault;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The settings that each member of a run is started with: the same for all, or different ones where
 * the run has that. Those that the checkers rely on are never above what the conditions say.
 */
public final class MemberSettings {
    private static final long HOLD_NS_MAX = 10 * RunParameters.SECONDS;
    private static final int COMMAND_MIN = 64;           // every query of a workload fits
    private static final int SESSION_WINDOW_MIN = 3;     // what the simulated clients use

    private final SimulationContext sim;
    private final long seed;
    private final SeededRandom ofLimits;
    private final Map<Integer, IngressConfig> ingresses = new HashMap<>();     // by id
    private final BitSet joining = new BitSet();         // by id
    private boolean waitForOrder;
    private RaftConfig leading;                          // null where hold times are drawn

    MemberSettings(final SimulationContext sim) {
        this.sim = sim;
        seed = sim.faults.random(Fault.MIXED_SETTINGS).seed();
        ofLimits = sim.faults.random(Fault.MIXED_LIMITS);
        Stream.of(Fault.MIXED_SETTINGS, Fault.PRIORITIES, Fault.LONG_ROUND_TRIP).filter(sim::has)
                .forEach(sim.coverage::count);           // these last for the whole run
    }

    /** A copy with random priorities, if the run uses them; at least one voter's is above 0. */
    public static Configuration withPriorities(final Configuration members,
            final SeededRandom random) {
        final List<Configuration.Member> drawn = members.members().stream()
                .map(m -> new Configuration.Member(m.id(), m.identity(), m.before(), m.after(),
                        random.below(4), m.address())).toList();
        final boolean isFit = drawn.stream().anyMatch(m -> m.isVoter() && m.priority() > 0);
        return isFit ? Configuration.of(drawn) : members;
    }

    /** The Raft settings of a node that starts. */
    RaftConfig raft(final int id, final long chanceSeed) {
        return timed(id, chanceSeed).waitingForOrder(waitForOrder);
    }

    private RaftConfig timed(final int id, final long chanceSeed) {
        final Configuration listed = sim.network.addresses.asInFile(id, listed(id));
        final RunParameters.Cluster cluster = sim.cluster;
        if (!sim.has(Fault.MIXED_SETTINGS)) {
            final RaftConfig same = RaftConfig.of(RunParameters.CLUSTER_ID, id, listed,
                    cluster.heartbeatNs(), cluster.electionNsMin(), cluster.electionNsMax(),
                    chanceSeed).withPromise(cluster.promiseNs())
                    .withLimits(cluster.windowMessages(), cluster.windowBytes(),
                            cluster.maxUncommitted()).with(sim.detection);
            return leading != null
                    ? same.withLeading(leading.leasePercent(), leading.preferenceHoldNs())
                    : sim.has(Fault.PRIORITIES) ? same.withLeading(same.leasePercent(), holdNs(id))
                    : same;
        }
        final SeededRandom own = new SeededRandom(seed + id);
        final long heartbeatNs = (long) (cluster.heartbeatNs() * own.factor(0.5, 1));
        final long minNs = Math.max(cluster.heartbeatNs() * 3 / 2,
                (long) (cluster.electionNsMin() * own.factor(0.7, 1)));
        final long maxNs = Math.max(minNs, (long) (cluster.electionNsMax() * own.factor(0.7, 1)));
        final Detection detection = RandomSettings.detection(own,
                new RunParameters.Cluster(cluster.nodes(), cluster.durability(), heartbeatNs,
                        minNs, maxNs, cluster.promiseNs(), 1, 1, 1));
        return RaftConfig.of(RunParameters.CLUSTER_ID, id, listed, heartbeatNs, minNs, maxNs,
                chanceSeed).withPromise(own.chance(0.5) ? cluster.promiseNs() : 0)
                .withLimits(1 << own.below(7), (int) own.logUniform(64, 1 << 16),
                        (int) own.logUniform(4, 2000)).with(sim.chosenDetection.apply(detection))
                .withLeading(90, holdNs(id));
    }

    /** Makes all members use the lease settings and the hold time of {@code config}. */
    public void leadAs(final RaftConfig config) {
        leading = config;
    }

    /** Makes all members start without {@code bootstrap = true}. */
    public void waitForOrder() {
        waitForOrder = true;
        sim.coverage.count(Fault.ORDERED_FOUNDING);
    }

    /** Keeps member {@code id} from voting whenever it starts with an empty disk. */
    public void join(final int id) {
        joining.set(id, !waitForOrder);
    }

    /**
     * Returns the members that a node's configuration file lists, which are normally the founders.
     * A joining node lists all other nodes. A node that starts beside a cluster of one lists all
     * nodes.
     */
    private Configuration listed(final int id) {
        final boolean listsAll = sim.growsStandalone() && sim.founders.member(id) == null;
        return !joining.get(id) && !listsAll ? sim.founders : Configuration.ofVoters(
                IntStream.rangeClosed(1, sim.cluster.nodes())
                        .filter(other -> other != id || !joining.get(id)).boxed().toList());
    }

    private long holdNs(final int id) {
        return new SeededRandom(~seed + id).logUniform(RunParameters.SECONDS, HOLD_NS_MAX);
    }

    /** Returns the policy that decides when node {@code id} takes snapshots. */
    SnapshotPolicy snapshots(final int id) {
        final SnapshotPolicy same = sim.conditions.compaction().policy();
        final SeededRandom own = new SeededRandom(seed ^ id);
        return sim.has(Fault.MIXED_SETTINGS) && own.chance(0.7)
                ? new SnapshotPolicy(own.logUniform(1, 100), 0, 0, own.logUniform(1, 200)) : same;
    }

    /**
     * Draws the limits on requests for a starting process. With {@link Fault#MIXED_LIMITS} they
     * differ between members, and an operator raises or lowers them before each start.
     */
    IngressConfig drawIngress(final SimulatedNode node) {
        final IngressConfig usual = sim.ingress;
        if (!sim.has(Fault.MIXED_LIMITS)) {
            return usual;
        }
        final int longest = ofLimits.chance(0.5) ? usual.maxCommandLength()
                : (int) ofLimits.logUniform(COMMAND_MIN, usual.maxCommandLength());
        final IngressConfig own =
                new IngressConfig(longest, usual.maxReplyLength(), usual.ringBytes())
                        .withStaleness(usual.stalenessNs()).with(sessions(usual.sessions()))
                        .forwarding(ofLimits.chance(0.7))
                        .with(RandomSettings.admission(ofLimits, longest));
        sim.coverage.count(Fault.MIXED_LIMITS);
        ingresses.put(node.id(), own);
        return own;
    }

    private SessionLimits sessions(final SessionLimits usual) {
        return new SessionLimits(usual.maxSessions() + ofLimits.below(3) - 1,
                SESSION_WINDOW_MIN + ofLimits.below(8),
                ofLimits.between(usual.timeoutMs() / 2, usual.timeoutMs()), usual.replyBytes(),
                usual.lockTimeoutMsMax());
    }

    /**
     * Returns the Raft settings for a starting process: {@code usual}, with random in-flight limits
     * if this run mixes limits.
     */
    RaftConfig drawWindows(final RaftConfig usual) {
        return !sim.has(Fault.MIXED_LIMITS) ? usual : usual.withLimits(1 << ofLimits.below(7),
                (int) ofLimits.logUniform(64, 1 << 16), (int) ofLimits.logUniform(4, 2000));
    }

    /** Returns the limits that {@link #drawIngress} gave the member's current process. */
    public IngressConfig ingressOf(final SimulatedNode node) {
        return ingresses.getOrDefault(node.id(), sim.ingress);
    }
}
