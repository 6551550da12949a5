package io.quorate.locks;

import static io.quorate.locks.SimulatedWorld.MS;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import java.util.ArrayList;
import java.util.List;

/**
 * One run, decided by its seed: four owners and their watchers on three members. Faults strike all
 * of them for a while; then it is calm, and everything must go on and catch up. The members
 * either fail in the ordinary ways, or lose the end of their history again and again.
 */
final class LockSimulation {
    private static final int OWNERS = 4;
    private static final long FAULTS_NS = 30_000 * MS;
    private static final long CALM_NS = 16_000 * MS;
    private static final long RECOVERY_NS = 6_000 * MS;  // the longest fault
    private static final long LOSS_NS = 8_000 * MS;      // what a loss and its wait add

    private final SimulatedWorld world;
    private final LockRules rules;
    private final Hole hole;
    private final List<SimulatedOwner> owners = new ArrayList<>();
    private final List<SimulatedWatcher> watchers = new ArrayList<>();
    private final SimulatedProcess reporter;             // stands for the leader and the operator
    private final boolean losesHistory;
    private int lives;
    private boolean isCalm;

    LockSimulation(final long seed, final Hole hole, final boolean losesHistory) {
        this.hole = hole;
        this.losesHistory = losesHistory;
        world = new SimulatedWorld(seed, made -> losesHistory
                ? new HistoryLosingMembers(made, hole) : new FailingMembers(made, seed));
        rules = world.rules;
        if (hole.needsLoss()) {
            rules.watchOnly(hole.rule);
        }
        reporter = new SimulatedProcess(world);
        for (int i = 0; i < OWNERS; i++) {
            owners.add(null);
            watchers.add(new SimulatedWatcher(rules));
            start(i);
        }
        if (losesHistory && world.random.nextInt(3) == 0) {      // the first loss takes all claims
            owners.forEach(owner -> owner.process.pause(2_001 * MS, false));
        }
    }

    private void start(final int place) {
        final SimulatedOwner owner = new SimulatedOwner(world, "owner " + ++lives, hole);
        owners.set(place, owner);
        watchers.get(place).startIn(owner.connection(), world.random.nextInt(3) == 0);
    }

    /** Returns the rule that was broken first, with details; null if all have held. */
    String run() {
        world.after(2_000 * MS, this::strikeMembers);
        world.after(2_000 * MS, this::strikeOwner);
        world.after(2_000 * MS, this::reopenWatch);
        world.pass(FAULTS_NS, this::step);
        isCalm = true;
        world.pass(losesHistory ? LOSS_NS : 0, this::step);
        final long calmNs = world.nowNs() + RECOVERY_NS;
        world.pass(RECOVERY_NS, this::step);
        final int grants = rules.grants();
        final int writes = rules.writes().size();
        world.pass(CALM_NS - RECOVERY_NS, this::step);
        rules.checkNoLeftover(calmNs);
        rules.require(rules.grants() > grants + 5, "locks change hands", rules.grants());
        watchers.forEach(watcher -> rules.require(watcher.told() > writes, "watchers catch up",
                watcher.told()));
        return rules.broken();
    }

    private void step() {
        reporter.step();
        owners.forEach(SimulatedOwner::step);
        if (losesHistory) {                              // otherwise the log's holder is checked
            LockRules.NAMES.forEach(name -> rules.require(
                    owners.stream().filter(owner -> owner.holds(name)).count() < 2,
                    "no lock has two holders", name));
        }
    }

    private void strikeMembers() {
        if (!isCalm) {
            final long lastsNs = world.cluster.strike();
            if (losesHistory && world.random.nextBoolean()) {
                world.after(lastsNs, this::cutOffLeader);
            }
            world.after(lastsNs + world.someMs(500, 6_000), this::strikeMembers);
        }
    }

    /** An owner that reaches the cluster learns of a loss at once, and puts no rule to the test. */
    private void cutOffLeader() {
        owners.stream().filter(owner -> owner.holds(LockRules.LEADERSHIP))
                .forEach(owner -> owner.process.cutOff(3_000 * MS, false));
    }

    private void strikeOwner() {
        if (isCalm) {
            return;
        }
        final int place = world.random.nextInt(OWNERS);
        final SimulatedProcess process = owners.get(place).process;
        final long durationNs = world.random.nextBoolean() ? world.someMs(10, 1_200)
                : world.someMs(1_000, 6_000);
        switch (world.random.nextInt(6)) {
            case 0, 1 -> process.pause(durationNs, world.random.nextBoolean());
            case 2, 3 -> process.cutOff(durationNs, world.random.nextInt(3) == 0);
            case 4 -> owners.get(place).requestsAbout(Opcode.REVOKE).forEach(this::report);
            default -> restart(place);
        }
        world.after(world.someMs(100, 2_000), this::strikeOwner);
    }

    private void reopenWatch() {
        final int place = world.random.nextInt(OWNERS);
        if (owners.get(place).process.isRunning()) {
            watchers.get(place).reopenIn(owners.get(place).connection());
        }
        if (!isCalm) {
            world.after(world.someMs(10, 3_000), this::reopenWatch);
        }
    }

    private void restart(final int place) {
        final SimulatedOwner dead = owners.get(place);
        dead.process.kill();
        if (world.random.nextBoolean()) {                // or its host is gone, and tells nothing
            dead.requestsAbout(Opcode.OWNER_DIED).forEach(this::report);
        }
        start(place);
    }

    private void report(final CoordinatorRequest request) {
        reporter.client.submit(request.encode(), reply -> {});
    }

    long hash() {
        return world.cluster.hash();
    }
}
