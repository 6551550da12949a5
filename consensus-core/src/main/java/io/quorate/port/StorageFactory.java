package io.quorate.port;

import java.nio.file.Path;
import java.util.List;

/** Opens storage of one kind. Found through {@link java.util.ServiceLoader} and chosen by name. */
public interface StorageFactory {
    /**
     * The name of this kind in configuration: {@code memory}, {@code mapped} or {@code chronicle}.
     */
    String name();

    /**
     * Opens existing storage or, if the settings allow it, creates new storage.
     *
     * @throws StorageException if the directory belongs to another node or cluster, is in use or
     *         damaged, or is empty and {@code isBootstrap} is false; nothing was changed then
     */
    Storage open(Settings settings);

    /**
     * Packages of {@code java.base} that the JVM must open for this storage, such as
     * {@code sun.nio.ch}. A node checks them before it opens anything.
     */
    default List<String> jdkPackages() {
        return List.of();
    }

    /**
     * Returns the name of the storage kind found in the directory, which may differ from this
     * factory's. Changes nothing.
     *
     * @return null if this factory cannot tell
     */
    default String nameIn(final Path directory) {
        return null;
    }

    /** A segment length that is enough for payloads of that length, in every kind of storage. */
    static int segmentBytesFor(final int maxPayloadLength) {
        return Integer.highestOneBit(4 * (maxPayloadLength + 1024) - 1) << 1;
    }

    /**
     * Opens damaged storage, accepting the loss of the entries that cannot be recovered. Whatever
     * is cut off the log is saved in a file beside it. Before anything is repaired, the term rises
     * durably to a new {@link VoteStore#lossTerm}, without a vote.
     *
     * @throws StorageException if the directory belongs to another node or cluster, is in use or
     *         empty, if nothing in it can be used, or if this kind of storage cannot be recovered
     */
    default Storage openDespiteLoss(final Settings settings) {
        throw new StorageException("storage = " + name() + " cannot recover "
                + settings.directory() + "; replace this member's disk, or restore a backup");
    }

    /**
     * Reports what {@link #openDespiteLoss} would keep and drop, without changing a byte. The
     * member must be stopped.
     *
     * @throws StorageException if {@link #openDespiteLoss} would throw it, or if this kind of
     *         storage cannot be inspected
     */
    default StorageInspection inspect(final Settings settings) {
        throw new StorageException("storage = " + name() + " cannot report what "
                + settings.directory() + " holds without opening it; copy the directory, and try"
                + " the recovery on the copy");
    }

    /**
     * Reads a stopped member's directory like {@link #inspect}, but also if only its hard state is
     * left.
     *
     * @return null if this kind of storage cannot do that, and so cannot be repaired
     * @throws StorageException if the hard state cannot be used
     */
    default Remains examine(final Settings settings) {
        return null;
    }

    /**
     * Opens what is left of a damaged log and its snapshots, and keeps the rest aside. Before it
     * changes them, it durably sets {@link VoteStore#isRepairing}. Term and vote stay.
     *
     * @param history how often the cluster was recovered, which the cut may take from the log
     */
    default Storage openForRepair(final Settings settings, final int history) {
        throw new StorageException("storage = " + name() + " cannot repair " + settings.directory()
                + "; replace this member's disk");
    }

    /**
     * What storage to open, and how.
     *
     * @param directory the directory of its files; ignored by {@code memory}
     * @param clusterId the cluster; a directory of another one is refused
     * @param memberId the member; a directory of another one is refused
     * @param durability what an acknowledged entry must survive
     * @param isBootstrap whether new storage may be created in an empty directory
     * @param segmentBytes length of a segment file of the log, in bytes: a power of two, at least
     *                     64 KiB
     * @param maxPayloadLength the longest payload of an entry, in bytes
     * @param isAlone ignored, because only the log tells whether there are other members
     */
    record Settings(Path directory, long clusterId, int memberId, Durability durability,
            boolean isBootstrap, int segmentBytes, int maxPayloadLength, boolean isAlone) {
        /** For a member that others can restore. */
        public Settings(final Path directory, final long clusterId, final int memberId,
                final Durability durability, final boolean isBootstrap, final int segmentBytes,
                final int maxPayloadLength) {
            this(directory, clusterId, memberId, durability, isBootstrap, segmentBytes,
                    maxPayloadLength, false);
        }

        /** Creates settings with segments of 64 MiB and payloads of up to 1 MiB. */
        public static Settings of(final Path directory, final long clusterId, final int memberId,
                final Durability durability, final boolean isBootstrap) {
            return new Settings(directory, clusterId, memberId, durability, isBootstrap, 64 << 20,
                    1 << 20);
        }
    }
}
