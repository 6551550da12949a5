package io.quorate.internal.sim.clients;

import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Commands of which nothing is known but that a state machine replies to them. */
public final class OpaqueWorkload implements Workload {
    private final Function<SplittableRandom, byte[]> commands;
    private final SplittableRandom random;

    public OpaqueWorkload(final Function<SplittableRandom, byte[]> commands, final long seed) {
        this.commands = commands;
        random = new SplittableRandom(seed);
    }

    /** Random commands: of up to the run's payload length, or of all sizes in mixed traffic. */
    public static Function<SplittableRandom, byte[]> anyBytes(final SimulationContext sim) {
        return random -> {
            final byte[] command = new byte[sim.has(Fault.MIXED_TRAFFIC)
                    ? MixedSizeLoad.length(random)
                    : random.nextInt() >>> 1 & sim.conditions.load().payloadBytes()];
            for (int i = 0; i < Math.min(8, command.length); i++) {
                command[i] = (byte) random.nextInt();
            }
            return command;
        };
    }

    @Override
    public byte[] command(final int number) {
        return commands.apply(random);
    }

    @Override
    public byte[] harmless(final SeededRandom ofSessions) {
        return commands.apply(new SplittableRandom(ofSessions.seed()));
    }
}
