package io.quorate.sim;

import io.quorate.JvmFlags;
import io.quorate.detector.Detection;
import io.quorate.detector.DetectorSettings;
import io.quorate.internal.detector.Detectors;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.FaultSwitches;
import io.quorate.node.HealthLimits;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.TypedClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a whole cluster in virtual time, decided by one seed: the production duty cycle of 1 to 7
 * nodes on a simulated network, disks and clocks that fail in many ways, clients that submit
 * commands, and checkers that run after every event. Test your own state machine with it:
 * <pre>
 *   Simulation.of(seed).nodes(5).minutes(5).stateMachine(Bank::new).commands(Bank::draw).run();
 * </pre>
 * A broken rule ends in a {@link SimulationFailure} that says how to replay it. For one thread;
 * several simulations may run side by side.
 */
public final class Simulation {
    private static final int COMMAND_MAX = 2_000;
    private static final String YOURS = "...";           // an object that only the caller can name

    final long seed;
    int nodes;
    int minutes = 5;
    Durability durability;
    Function<SimulatedDatabase, StateMachine> stateMachine;
    Function<SplittableRandom, byte[]> commands;
    int maxReply = 256;
    Consumer<String> traceListener;
    PlantedBug plant = PlantedBug.NONE;
    long driftPpmMax;
    Boolean isChurning;
    Boolean isAmbushed;
    HealthLimits health;
    Long probeNs;
    private String detector;
    final FaultSwitches faults;
    private final Map<String, String> set = new LinkedHashMap<>();     // for a replay
    private String replay;

    private Simulation(final long seed) {
        this.seed = seed;
        faults = new FaultSwitches(seed);
    }

    /** Creates a simulation. Every setting that is left unset is drawn from {@code seed}. */
    public static Simulation of(final long seed) {
        JvmFlags.requireCore(List.of());
        return new Simulation(seed);
    }

    /** Sets how many members the cluster has: 1 to 7. */
    public Simulation nodes(final int nodes) {
        if (nodes < 1 || nodes > 7) {
            throw new IllegalArgumentException("nodes must be 1 to 7, not " + nodes);
        }
        set.put("nodes", Integer.toString(nodes));
        this.nodes = nodes;
        return this;
    }

    /** Sets how long faults last, in virtual minutes: 1 or more, 5 by default. */
    public Simulation minutes(final int minutes) {
        if (minutes < 1) {
            throw new IllegalArgumentException("minutes must be 1 or more, not " + minutes);
        }
        set.put("minutes", Integer.toString(minutes));
        this.minutes = minutes;
        return this;
    }

    /** Sets whether members join, leave and change their roles during the run. */
    public Simulation churn(final boolean isChurning) {
        set.put("churn", Boolean.toString(isChurning));
        this.isChurning = isChurning;
        return this;
    }

    /** Sets whether faults are timed to hit within duty cycles and joint configurations. */
    Simulation ambushes(final boolean isAmbushed) {
        set.put("ambushes", Boolean.toString(isAmbushed));
        this.isAmbushed = isAmbushed;
        return this;
    }

    /**
     * Gives all members this value of the setting {@code detector}, such as the name of your
     * {@link io.quorate.detector.CustomDetector}. The seed still draws all intervals.
     */
    public Simulation detector(final String name) {
        final DetectorSettings named;
        try {
            named = DetectorSettings.ELECTION_TIMEOUT.named(name);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException("detector = " + name + " " + e.getMessage(), e);
        }
        Detectors.requireLoadable(named);
        set.put("detector", '"' + name + '"');
        detector = name;
        return this;
    }

    /** Returns what a seed has drawn, with the {@link #detector} if one was set. */
    Detection chosen(final Detection drawn) {
        return detector == null ? drawn
                : new Detection(drawn.detector().named(detector), drawn.election());
    }

    /** Sets the members' durability. With {@code MEMORY} no process is crashed. */
    public Simulation durability(final Durability durability) {
        set.put("durability", "Durability." + durability);
        this.durability = durability;
        return this;
    }

    /**
     * Sets the factory that creates a node's state machine at each start of its process. The state
     * machine must be deterministic; its replies have at most 256 bytes, or {@link #maxReply}.
     */
    public Simulation stateMachine(final Supplier<StateMachine> stateMachine) {
        set.put("stateMachine", YOURS);
        this.stateMachine = database -> stateMachine.get();
        return this;
    }

    /**
     * Sets the factory of a {@link io.quorate.port.PersistentStateMachine}, which keeps its state
     * in the database that it is given.
     */
    public Simulation persistentStateMachine(
            final Function<SimulatedDatabase, StateMachine> stateMachine) {
        set.put("persistentStateMachine", YOURS);
        this.stateMachine = stateMachine;
        return this;
    }

    /**
     * Sets the function that makes clients' commands, of at most 2,000 bytes. It must take all
     * randomness from the generator that it is given.
     */
    public Simulation commands(final Function<SplittableRandom, byte[]> commands) {
        set.put("commands", YOURS);
        this.commands = commands;
        return this;
    }

    /**
     * Sets the function that makes the commands of a {@link io.quorate.typed.TypedStateMachine}, of
     * at most 2,000 bytes when encoded. It must take all randomness from the generator that it is
     * given. The run fails if a command has no handler, or a reply cannot be encoded.
     *
     * @param codec that of the state machine
     */
    public Simulation commands(final Codec codec,
            final Function<SplittableRandom, ? extends Command<?>> commands) {
        return commands(random -> {
            final Command<?> command = commands.apply(random);
            final byte[] bytes = TypedClient.bytesOf(command, codec);
            if (bytes.length > COMMAND_MAX) {
                throw new IllegalArgumentException("a " + command.getClass().getName() + " has "
                        + bytes.length + " bytes; commands may have at most " + COMMAND_MAX
                        + " bytes");
            }
            return bytes;
        });
    }

    /** Sets the length of the longest reply in bytes: 0 or more, 256 by default. */
    public Simulation maxReply(final int bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("maxReply must be 0 or more, not " + bytes);
        }
        set.put("maxReply", Integer.toString(bytes));
        maxReply = bytes;
        return this;
    }

    /**
     * Sets a listener that receives a line for everything that happens. Without a listener, a
     * failure shows the last lines.
     */
    public Simulation trace(final Consumer<String> listener) {
        traceListener = listener;
        return this;
    }

    /** Sets the replay command that a failure prints; {@code %d} stands for the seed. */
    public Simulation replayWith(final String command) {
        replay = command;
        return this;
    }

    /**
     * Turns these faults on, whatever the seed would draw.
     *
     * @throws IllegalArgumentException if one of them has no switch, see {@link Fault#hasSwitch}
     */
    public Simulation with(final Fault... wanted) {
        faults.set(true, wanted);
        return this;
    }

    /**
     * Leaves these faults out of the run.
     *
     * @throws IllegalArgumentException if one of them has no switch, see {@link Fault#hasSwitch}
     */
    public Simulation without(final Fault... unwanted) {
        faults.set(false, unwanted);
        return this;
    }

    /** Turns leases on, with clock rates that are wrong by up to {@code driftPpm} millionths. */
    Simulation leases(final long driftPpm) {
        set.put("leases", Long.toString(driftPpm));
        driftPpmMax = driftPpm;
        isAmbushed = true;
        return this;
    }

    /** Sets the limits above which members count as unhealthy. */
    Simulation health(final HealthLimits limits) {
        set.put("health", YOURS);
        health = limits;
        return this;
    }

    /** Sets the interval at which members probe their disks, in nanoseconds; 0 for never. */
    Simulation probes(final long intervalNs) {
        set.put("probes", Long.toString(intervalNs));
        probeNs = intervalNs;
        return this;
    }

    Simulation plant(final PlantedBug planted) {
        set.put("plant", YOURS);
        plant = planted;
        return this;
    }

    /**
     * Runs the simulation and returns its report.
     *
     * <p>With your own state machine, the run also fails if a reply or a snapshot cannot be
     * encoded, or if no command has reached a handler. Queries of that state machine are not sent.
     *
     * @throws SimulationFailure if a checker finds a violation
     */
    public SimulationReport run() {
        final SimulationRun run = new SimulationRun(this);
        try {
            return run.toTheEnd();
        } catch (final RuleViolation | RuntimeException e) {
            throw new SimulationFailure(seed, e, replay(), run.describe(), run.newestEvents());
        }
    }

    /** The command that replays this simulation: the one that was set, or else its Java calls. */
    private String replay() {
        if (replay != null) {
            return String.format(Locale.ROOT, replay, seed);
        }
        final StringBuilder calls = new StringBuilder("Simulation.of(").append(seed).append("L)");
        set.forEach((name, value) -> calls.append('.').append(name).append('(').append(value)
                .append(')'));
        return calls + faults.calls() + ".run()";
    }
}
