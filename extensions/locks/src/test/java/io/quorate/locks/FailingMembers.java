package io.quorate.locks;

import static io.quorate.locks.SimulatedWorld.MS;

import io.quorate.client.Channel;
import io.quorate.sim.Rehearsal;

/** Members that crash, pause and lose their network, but never an entry that was committed. */
final class FailingMembers implements SimulatedMembers {
    private final SimulatedWorld world;
    private final Rehearsal cluster;

    FailingMembers(final SimulatedWorld world, final long seed) {
        this.world = world;
        cluster = new Rehearsal(seed, SimulatedMembers.config(1),
                () -> new ObservedCoordinator(world.rules, Coordinator.create()),
                "LockSimulationTest, seed " + seed);
    }

    @Override
    public long nowNs() {
        return cluster.nowNs();
    }

    @Override
    public void step() {
        cluster.passUntil(nowNs() + MS);
    }

    @Override
    public Channel way() {
        return cluster.way();
    }

    @Override
    public long hash() {
        return cluster.hash();
    }

    /** Crashes, pauses or cuts off a member, or all, for a while; returns for how long. */
    @Override
    public long strike() {
        final int id = 1 + world.random.nextInt(COUNT);
        final long durationNs = world.someMs(50, 2_500);
        switch (world.random.nextInt(6)) {
            case 0, 1 -> cluster.crash(id, world.random.nextBoolean());
            case 2 -> cluster.stand(id, durationNs);
            case 3 -> isolate(id, 1);
            case 4 -> cluster.transfer(id);
            default -> {
                for (int each = 1; each <= COUNT; each++) {
                    cluster.crash(each, true);
                }
            }
        }
        world.after(durationNs, () -> {
            isolate(id, 0);
            for (int each = 1; each <= COUNT; each++) {
                cluster.start(each);
            }
        });
        return durationNs;
    }

    private void isolate(final int id, final double share) {
        for (int other = 1; other <= COUNT; other++) {
            cluster.lose(id, other, share);
            cluster.lose(other, id, share);
        }
    }
}
