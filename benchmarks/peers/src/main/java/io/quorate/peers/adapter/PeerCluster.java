package io.quorate.peers.adapter;

import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * A system under comparison: three nodes on this host that run, one of which leads, and one client.
 *
 * <p>A command's first eight bytes are its number, and numbers rise. Answers come in the order of
 * the numbers, unless {@link #isOrdered} says otherwise; what was under way in a leader that died
 * may stay without one. One thread calls everything here.
 */
public interface PeerCluster extends AutoCloseable {
    /** How many nodes there are, by the ids 0, 1 and 2. */
    int NODES = 3;

    /**
     * Hands a command to the client, to be committed by a majority, applied and answered.
     *
     * @return false if it was not taken: poll, and send it again
     */
    boolean send(DirectBuffer command, int offset, int length);

    /**
     * Receives answers, and runs the system's agents that use this thread. Waits up to a
     * millisecond if there was no work.
     *
     * @param onAnswer told the number of each command that was answered as committed
     */
    void poll(LongConsumer onAnswer);

    /** The node that leads; -1 while no leader is known. */
    int leader();

    /** Stops a node without notice to the others, as far as the system allows. */
    void kill(int node);

    /** Restarts a killed node with its stored data. */
    void restart(int node);

    /**
     * Returns whether all nodes have joined the cluster and finished starting. The benchmark kills
     * no leader until then.
     */
    default boolean isComplete() {
        return true;
    }

    /**
     * How many commands the leader's state machine has applied in all; it may lag behind the
     * answers briefly.
     */
    long applied();

    /**
     * Returns whether every node has applied all that the leader has. The benchmark waits for this
     * after each load, so that a follower that catches up with one does not slow the next, and so
     * that a load without one of the nodes gives no figure.
     */
    default boolean isCaughtUp() {
        return true;
    }

    /** Returns whether answers arrive in command order. Unordered answers are only counted. */
    default boolean isOrdered() {
        return true;
    }

    /** The processes of the nodes, each of which must run during a measurement of commits. */
    default List<ProcessHandle> nodeProcesses() {
        return List.of();
    }

    /** The processor time of the system's other processes, in nanoseconds. */
    default long outsideCpuNs() {
        return 0;
    }

    /** The nanoseconds of {@link #outsideCpuNs} that were spent in JIT compilers; 0 if unknown. */
    default long outsideCompilerNs() {
        return 0;
    }

    /** Returns whether the system allocates only on the heap of this JVM. */
    default boolean isOfThisJvm() {
        return true;
    }

    /**
     * Returns the system's version and all its settings as text, which the run records. A line
     * {@code version = ...} names the version on the results page.
     */
    default String describeSettings() {
        return "";
    }

    @Override
    void close();
}
