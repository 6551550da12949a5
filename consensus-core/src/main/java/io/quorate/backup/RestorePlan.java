package io.quorate.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.raft.BackupRestoreBootstrap;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sessions.TokenFloor;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.port.Durability;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Checks that members' settings fit a back-up and each other, and gives the new cluster its
 * identity.
 *
 * <p>All members need the same identity, and no other cluster may have it. If one run restores all
 * members, it is random. If each host restores its own, it follows from a name that the operator
 * gives to each run, and from the back-up and the members. So members that were restored from
 * different back-ups, or with different lists or token floors, never form one cluster.
 */
final class RestorePlan {
    private final BackupIndex index;
    private final String name;
    private final long tokenFloor;
    private final boolean isNamed;

    /**
     * @param name null for a random identity
     * @throws ConfigException naming what does not fit
     */
    RestorePlan(final BackupIndex index, final List<NodeConfig> members, final String name,
            final long tokenFloor) {
        this.tokenFloor = tokenFloor;
        require(!members.isEmpty(), "no members were specified; pass the configuration of each"
                + " member to restore");
        this.index = index;
        isNamed = name != null;
        this.name = name == null ? UUID.randomUUID().toString() : name;
        final Set<Integer> missing = new TreeSet<>();
        members.get(0).members().forEach(peer -> missing.add(peer.id()));
        final Set<Path> directories = new HashSet<>();
        for (final NodeConfig member : members) {
            requireFit(member, members.get(0));
            require(missing.remove(member.memberId()),
                    "member " + member.memberId() + " is specified twice; specify each member"
                            + " once");
            require(directories.add(member.disk().directory().toAbsolutePath().normalize()),
                    "two members have directory = " + member.disk().directory() + "; give each"
                            + " member its own directory, or restore each member on its own host");
        }
        require(name != null || missing.isEmpty(), "the settings of members " + missing
                + " are missing; specify them too, or restore each member on its own host and use"
                + " the same new name for all of them, such as --name " + Long.toHexString(
                        ThreadLocalRandom.current().nextLong() >>> Integer.SIZE));
    }

    private void requireFit(final NodeConfig member, final NodeConfig first) {
        final String who = "member " + member.memberId();
        require(member.disk().durability() != Durability.MEMORY,
                who + " keeps nothing on disk; configure a directory and a file-based storage"
                        + " for it");
        require(member.shards() == index.shards().size(), who + " has shards = " + member.shards()
                + ", but the backup has " + index.shards().size() + "; set shards to match the"
                + " backup");
        require(member.clusterId() == first.clusterId()
                && member.raft().configuration().equals(first.raft().configuration()),
                who + " and member " + first.memberId() + " differ in cluster.id or in the members"
                        + " that they list; use the same values for all members");
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ConfigException(otherwise);
        }
    }

    /** Returns the initial state that all restored members of a shard share. */
    BackupRestoreBootstrap startOf(final NodeConfig group, final int shard) {
        final RaftConfig raft = group.raft();
        final String all = name + "/" + index.time() + "/" + index.shards().get(shard).digest()
                + "/" + group.clusterId() + "/" + HexFormat.of().formatHex(
                        raft.configuration().encode().byteArray())
                + (tokenFloor == 0 ? "" : "/" + tokenFloor);
        return new BackupRestoreBootstrap(raft,
                UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).getLeastSignificantBits() >>> 1,
                TokenFloor.toMs(tokenFloor), isNamed ? ThreadLocalRandom.current().nextLong() : 0);
    }
}
