package io.quorate.benchmarks.cli;

import io.quorate.results.run.RunView;
import io.quorate.server.cli.BadInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * What a command measures, and in which order; {@link PlanRunner} runs it.
 *
 * <p>Forks are dealt out in rounds: a fork of each case of each side, then the next of each. JMH by
 * itself runs all forks of one benchmark first, and a drift of the machine would look like a
 * difference between benchmarks. Every second round runs backwards. A case of fewer forks joins
 * the last rounds.
 *
 * @param commandLine the words that were typed, by which an interrupted run is found again
 * @param sides       each is recorded in a folder of its own
 * @param seed        decides the order of the sides
 * @param budget      no round begins that would end later, but for the first two
 * @param notes       on settings that were changed or have no effect; they are recorded
 */
public record MeasurementPlan(List<String> commandLine, List<Side> sides, long seed,
        Duration budget, List<String> notes) {
    /** The seed of a run for which none is given. */
    public static final long SEED = 42;
    /** The limit of {@code --forks}. A plan lists all its forks before it runs the first. */
    public static final int FORKS_MAX = 100_000;

    static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    /**
     * One configuration or build. {@link PlannedNetwork} puts whole networks into its cases.
     *
     * @param name for its folder: letters, digits, dots and dashes
     */
    public record Side(String name, List<BenchmarkCase> cases, ForkStarter starter, RunView view) {
        /** Reads the networks that the cases name. Cells with equal parameters run once. */
        public Side {
            cases = PlannedNetwork.resolve(cases);
            view = new RunView(view.x(), view.lines(), view.metrics(), cases.stream()
                    .map(each -> new RunView.Cell(each.benchmark().getUsername(), each.params(),
                            each.rules())).distinct().toList());
            cases = BenchmarkCase.distinct(cases);
        }

        /** A side that leaves it to the report how to show its figures. */
        public Side(final String name, final List<BenchmarkCase> cases, final ForkStarter starter) {
            this(name, cases, starter, RunView.NONE);
        }

        List<String> caseIds() {
            return cases.stream().map(BenchmarkCase::id).toList();
        }
    }

    /**
     * One fork.
     *
     * @param side   the index of its side
     * @param round  among those that its case takes part in, from 0
     * @param number from 1, in the order of the whole plan
     */
    record Turn(int side, BenchmarkCase of, int round, int number) {
    }

    /** A plan without notes. */
    public MeasurementPlan(final List<String> commandLine, final List<Side> sides, final long seed,
            final Duration budget) {
        this(commandLine, sides, seed, budget, List.of());
    }

    /** Throws a {@link BadInputException} unless {@code forks} is a valid {@code --forks}. */
    public static void requireValidForks(final int forks) {
        if (forks < 1 || forks > FORKS_MAX) {
            throw new BadInputException("--forks must be 1 to " + FORKS_MAX + ", not " + forks);
        }
    }

    /** Returns a copy with these notes. */
    MeasurementPlan withNotes(final List<String> said) {
        return new MeasurementPlan(commandLine, sides, seed, budget, List.copyOf(said));
    }

    /** A plan with one side and no budget. */
    public static MeasurementPlan of(final List<String> commandLine, final Side side) {
        return new MeasurementPlan(commandLine, List.of(side), SEED, UNLIMITED);
    }

    /** Returns all forks in the order in which they run. */
    List<Turn> turns() {
        final AbbaOrder order = new AbbaOrder(sides.size(), seed);
        final int rounds = cases().stream().mapToInt(BenchmarkCase::forks).max().orElse(0);
        final int places = sides.stream().mapToInt(side -> side.cases().size()).max().orElse(0);
        final List<Turn> turns = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            final List<Integer> inTurn = order.next();
            for (int step = 0; step < places; step++) {
                final int place = round % 2 == 0 ? step : places - 1 - step;
                for (final int side : inTurn) {
                    final List<BenchmarkCase> cases = sides.get(side).cases();
                    final int own =
                            place < cases.size() ? round - rounds + cases.get(place).forks() : -1;
                    if (own >= 0) {
                        turns.add(new Turn(side, cases.get(place), own, turns.size() + 1));
                    }
                }
            }
        }
        return turns;
    }

    /** Returns the cases of all sides. */
    List<BenchmarkCase> cases() {
        return sides.stream().flatMap(side -> side.cases().stream()).toList();
    }

    /** Estimates how many seconds all forks take, unless the budget ends the run early. */
    public int seconds() {
        return (int) Math.ceil(
                cases().stream().mapToDouble(each -> each.forks() * each.seconds()).sum());
    }

    /**
     * Decides in which order the sides of a comparison run: one fork of each in a round, every
     * second round in the reverse of the one before (A B, B A), so that a drift of the machine
     * falls on all alike.
     */
    static final class AbbaOrder {
        private final int sides;
        private final Random random;
        private List<Integer> last;

        /** For so many sides; the seed decides which is first. */
        AbbaOrder(final int sides, final long seed) {
            this.sides = sides;
            random = new Random(new SplittableRandom(seed).nextLong());  // mixes small seeds
        }

        /** Returns the sides, numbered from 0, in the order in which they run in the next round. */
        List<Integer> next() {
            final List<Integer> round = new ArrayList<>();
            if (last == null) {
                for (int i = 0; i < sides; i++) {
                    round.add(i);
                }
                Collections.shuffle(round, random);
                last = round;
                return List.copyOf(round);
            }
            round.addAll(last);
            Collections.reverse(round);
            last = null;
            return List.copyOf(round);
        }
    }
}
