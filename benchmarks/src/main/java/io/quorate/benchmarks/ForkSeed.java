package io.quorate.benchmarks;

import java.io.PrintStream;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Derives the seed of one fork from the seed of its run and the fork's number. Forks with the same
 * seed would repeat each other's draws, and so narrow an interval without adding a sample.
 */
public final class ForkSeed {
    /** The system property by which a runner passes the fork's number: 1, 2, ... */
    public static final String PROPERTY = "quorate.fork";
    /** The default of the parameter {@code seed}, and the seed of benchmarks that have none. */
    public static final long DEFAULT_RUN_SEED = 42;

    private static int thisFork;                         // 0 until it is first asked for

    private ForkSeed() {
    }

    /**
     * Returns the seed of a fork. The run's seed is mixed before the number is added, so that runs
     * with neighbouring seeds share no fork.
     */
    public static long of(final long runSeed, final int fork) {
        return mix(mix(runSeed) + fork);
    }

    private static long mix(final long value) {
        return new SplittableRandom(value).nextLong();
    }

    /**
     * Returns the seed of this JVM. Plain JMH does not number its forks; a JVM without
     * {@link #PROPERTY} draws a number once, and prints how to repeat it.
     *
     * @throws IllegalArgumentException if the property is no number of 1 or more
     */
    public static synchronized long ofThisFork(final long runSeed) {
        if (thisFork == 0 || System.getProperty(PROPERTY) != null) {
            thisFork = number(System.getProperty(PROPERTY), System.out);
        }
        return of(runSeed, thisFork);
    }

    /** Parses a fork's number, or draws and prints one if {@code property} is null. */
    static int number(final String property, final PrintStream out) {
        if (property == null) {
            final int drawn = ThreadLocalRandom.current().nextInt(1, 1_000_000_000);
            out.println("this fork was given the random number " + drawn + "; -jvmArgsAppend -D"
                    + PROPERTY + "=" + drawn + " repeats its random choices");
            return drawn;
        }
        if (!property.matches("[1-9][0-9]{0,8}")) {
            throw new IllegalArgumentException("-D" + PROPERTY + " must be a whole number from 1"
                    + " to 999999999, not '" + property + "'");
        }
        return Integer.parseInt(property);
    }
}
