package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.wire.Message;

/** Sees what the nodes of a cluster do. Any method may throw a {@link RuleViolation}. */
public interface ClusterObserver {
    /** Called after a starting node has opened its storage, before its agent is created. */
    void onStart(SimulatedNode node);

    /** Called when a new agent is ready to apply the entries after {@code appliedIndex}. */
    void onOpened(SimulatedNode node, long appliedIndex);

    /** Called before a node restarts with a new disk, or with an older copy of its own. */
    void onOtherDisk(SimulatedNode node);

    /** Called for each appended entry; {@code termBefore} is the term of the entry before it. */
    void onAppend(SimulatedNode node, SimulatedEntry entry, long termBefore);

    /** Called before a node removes the entries from {@code index} on. */
    void onTruncate(SimulatedNode node, long index, long lastIndex);

    /** Called once the transport has accepted a message. */
    void onSent(SimulatedNode node, int to, Message message);

    /** Called when a node receives an undamaged message. */
    void onReceived(SimulatedNode node, Message message);

    /** Called when a node is paused within a duty cycle. */
    void withinCycle(SimulatedNode node);

    /** Called after each duty cycle. */
    void afterCycle(SimulatedNode node);

    /** Called when a leader begins a transfer to member {@code to}; 0 means the best voter. */
    void onTransfer(SimulatedNode node, int to);

    /** Whether this run may lose acknowledged writes, so that a node may refuse its log. */
    boolean mayLoseWrites();
}
