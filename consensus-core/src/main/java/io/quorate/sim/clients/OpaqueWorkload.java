package io.quorate.sim.clients;

import io.quorate.port.StateMachine;
import io.quorate.sim.SimulatedDatabase;
import io.quorate.sim.settings.SeededRandom;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Commands of which nothing is known but that a state machine replies to them. */
public final class OpaqueWorkload implements Workload {
    private final Function<SimulatedDatabase, StateMachine> machines;
    private final Function<SplittableRandom, byte[]> commands;
    private final SplittableRandom random;

    public OpaqueWorkload(final Function<SimulatedDatabase, StateMachine> machines,
            final Function<SplittableRandom, byte[]> commands, final long seed) {
        this.machines = machines;
        this.commands = commands;
        random = new SplittableRandom(seed);
    }

    /** Random commands, of up to the run's payload length. */
    public static Function<SplittableRandom, byte[]> anyBytes(final int longest) {
        return random -> {
            final byte[] command = new byte[random.nextInt() >>> 1 & longest];
            for (int i = 0; i < Math.min(8, command.length); i++) {
                command[i] = (byte) random.nextInt();
            }
            return command;
        };
    }

    /** Commands of any bytes and of all sizes, see {@link MixedSizeLoad}. */
    public static Function<SplittableRandom, byte[]> anyLength() {
        return random -> {
            final byte[] command = new byte[MixedSizeLoad.length(random)];
            for (int i = 0; i < Math.min(8, command.length); i++) {
                command[i] = (byte) random.nextInt();
            }
            return command;
        };
    }

    @Override
    public StateMachine machine(final SimulatedDatabase database) {
        return machines.apply(database);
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
