package io.quorate.internal.node.member;

import io.quorate.internal.node.config.Units;
import io.quorate.internal.raft.LastResort;
import io.quorate.internal.raft.Repair;
import io.quorate.internal.raft.RepairInquiry;
import io.quorate.node.NodeConfig;
import io.quorate.port.Remains;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory;
import io.quorate.port.StorageInspection;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens a member's storage. If its log or snapshot is damaged, it asks the other members, and cuts
 * the damage off once one of them can restore the rest. Otherwise it refuses the directory, with
 * advice that follows the members in the log.
 */
final class StorageOpener {
    private static final int PATIENCE_TIMEOUTS = 20;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int POLL_LIMIT = 256;
    private static final String RECOVER =
            "\"quorate recover FILE --i-may-lose-acknowledged-writes\"";

    private final NodeConfig config;
    private final String name;
    private final StorageFactory storages;
    private final StorageFactory.Settings settings;
    private final Transport transport;
    private RepairInquiry inquiry;

    StorageOpener(final NodeConfig config, final String group, final StorageFactory storages,
            final Transport transport) {
        this.config = config;
        this.storages = storages;
        this.transport = transport;
        name = "member " + config.memberId() + " of " + group;
        settings = config.storageSettings();
    }

    /**
     * Opens the storage.
     *
     * @param needsSnapshot whether the state machine has no store of its own to go on from
     */
    Storage open(final boolean needsSnapshot) {
        try {
            final Storage storage = storages.open(settings);
            final long first = storage.log().firstIndex();
            if (needsSnapshot && first > 1 && storage.snapshots().newest() == null) {
                storage.close();
                throw StorageException.ofDamage(settings.directory()
                        + ": the log begins with entry " + first
                        + " and no snapshot covers the earlier entries");
            }
            return storage;
        } catch (final StorageException refusal) {
            return repairOrRefuse(refusal);
        }
    }

    private Storage repairOrRefuse(final StorageException refusal) {
        final Remains remains = examine(refusal);
        if (!refusal.isDamage() && !isRefusedForLoss(remains.inspection(), refusal)) {
            throw refusal;
        }
        final String obstacle = refusal.isDamage() ? obstacle(remains, refusal) : "";
        if (obstacle != null) {
            throw new StorageException(refusal.getMessage() + ". " + advice(remains, obstacle),
                    refusal);
        }
        final Storage storage = storages.openForRepair(settings, inquiry.history());
        final long reached = remains.inspection() == null ? 0 : remains.inspection().reachedIndex();
        warn("repairs itself: it has lost the entries from " + (storage.log().lastIndex() + 1)
                + (reached > storage.log().lastIndex() ? " to at least " + reached : " on")
                + ", and gets them back from the leader; check its disk");
        return storage;
    }

    private static boolean isRefusedForLoss(final StorageInspection found,
            final StorageException refusal) {
        return found != null && refusal.getMessage().equals(found.refusal());
    }

    /** Throws the refusal itself if not even the hard state can be used. */
    private Remains examine(final StorageException refusal) {
        final Remains remains;
        try {
            remains = storages.examine(settings);
        } catch (final StorageException same) {
            throw refusal;
        }
        if (remains == null) {
            throw refusal;
        }
        return remains;
    }

    /** Says why there is no repair; null if another member has answered that it can restore. */
    private String obstacle(final Remains remains, final StorageException damage) {
        final List<Peer> others = others(remains);
        final long patienceNs = PATIENCE_TIMEOUTS * config.timing().electionTimeoutNsMax();
        if (!config.disk().isRepaired()) {
            return "It is not repaired, because of repair = false. ";
        } else if (others.isEmpty()) {
            return "It cannot be repaired, because it knows no other member. ";
        } else if (remains.markedVersion() < Repair.FIRST_VERSION) {
            return "It is not repaired, because it still has the formats of an old release. ";
        }
        warn("has found damage, and waits up to " + Units.duration(patienceNs) + " for a leader"
                + " that can repair it: " + damage.getMessage());
        transport.peers(others);
        inquiry = new RepairInquiry(config.raft(), others.stream().map(Peer::id).toList(),
                remains.identity(), remains.term(),
                ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE));
        if (isRestorable(patienceNs)) {
            return null;
        }
        return "No leader of its own history has answered within " + Units.duration(patienceNs)
                + "; if the other members are down, start them, and then this one again. ";
    }

    /** The members that this one would talk to if its log were intact. */
    private List<Peer> others(final Remains remains) {
        return withFile(config, LastResort.newest(remains)).stream()
                .filter(peer -> peer.id() != config.memberId()).toList();
    }

    /**
     * The members to connect to, whatever the log says. A repair may have cut off the entry that
     * has added the leader.
     */
    static List<Peer> peersOf(final NodeConfig config, final VoteStore votes) {
        return withFile(config, Optional.ofNullable(votes.isRepairing() ? votes.members() : null)
                .map(LastResort::decode));
    }

    /** Adds the members of a configuration to those of the member's file. */
    private static List<Peer> withFile(final NodeConfig config,
            final Optional<Configuration> logged) {
        final Map<Integer, Peer> peers = new LinkedHashMap<>();
        config.members().forEach(peer -> peers.put(peer.id(), peer));
        logged.ifPresent(known -> known.members().forEach(member -> peers.putIfAbsent(member.id(),
                new Peer(member.id(), member.address()))));
        return List.copyOf(peers.values());
    }

    private boolean isRestorable(final long patienceNs) {
        final long beganNs = System.nanoTime();
        long askAtNs = beganNs;
        while (inquiry.restorer() == 0 && System.nanoTime() - beganNs < patienceNs) {
            if (System.nanoTime() - askAtNs >= 0) {
                askAtNs = System.nanoTime() + config.timing().heartbeatNs();
                inquiry.ask(transport);
                transport.flush();
            }
            if (transport.poll(inquiry, POLL_LIMIT) == 0) {
                LockSupport.parkNanos(POLL_NS);
            }
        }
        return inquiry.restorer() != 0;
    }

    private boolean isOnlyVoter(final Remains remains) {
        final Configuration members =
                LastResort.newest(remains).orElse(config.raft().configuration());
        return members.members().stream().filter(Configuration.Member::isVoter)
                .map(Configuration.Member::id).toList().equals(List.of(config.memberId()));
    }

    private String advice(final Remains remains, final String obstacle) {
        final long readableTerm =
                remains.inspection() == null ? 0 : remains.inspection().lastTerm();
        if (isOnlyVoter(remains)) {
            return adviceAlone(remains);
        }
        return obstacle + (LastResort.liesBetween(remains.term(), readableTerm)
                ? "The damage hides who the members are since \"quorate recover\", so this may be"
                        + " the only copy of the data. Copy it, and do not trust the leader of"
                        + " members that were left out; see docs/operate/repair.md#lost-majority"
                : adviceAmongOthers(remains));
    }

    private static String adviceAlone(final Remains remains) {
        return "This member is the only voter, so its directory may hold the only copy of the data:"
                + " copy it, and then restore a backup" + (remains.canGoOn()
                        ? ", or go on with what is left by running " + RECOVER : "");
    }

    private static String adviceAmongOthers(final Remains remains) {
        return "Keep the directory. If the other members have a leader, you can replace this"
                + " member's disk" + (remains.canGoOn() ? "; if too many refuse their directories"
                        + " for that, run " + RECOVER + " on each" : "")
                + "; see docs/operate/repair.md#damaged-data";
    }

    private void warn(final String text) {
        System.getLogger("io.quorate.node").log(Level.WARNING, name + " " + text);
    }
}
