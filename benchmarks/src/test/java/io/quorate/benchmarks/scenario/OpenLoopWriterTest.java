package io.quorate.benchmarks.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class OpenLoopWriterTest {
    private static final int WRITES = 10;

    private final Scenario scenario = ScenarioFileParser.parse("lost", "lost", "version = 1\n");

    /** Each was sent again by a client that was closed, until the stack was full. */
    @Test
    void readsThatNobodyAnswersEndWithTheirClient() {
        final List<Throwable> thrown = new ArrayList<>();
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> thrown.add(error));
        try (ClusterUnderTest cluster = ScenarioClusterFactory.virtual(scenario, 1);
                OpenLoopWriter writer = new OpenLoopWriter(cluster, scenario)) {
            while (!writer.warmUp()) {
                cluster.turn(writer.step() == 0);
            }
            writer.start();
            while (writer.loop().issued() < WRITES) {
                cluster.turn(writer.step() == 0);
            }
            writer.loop().stop();
            while (writer.loop().unanswered() > 0) {
                cluster.turn(writer.step() == 0);
            }
            for (int member = 1; member <= 2; member++) {
                cluster.strike(member, Fault.CRASH, FaultStrength.usual(Fault.CRASH), 0);
            }
            final long lateNs = cluster.nowNs() + TimeUnit.SECONDS.toNanos(1);
            final BooleanSupplier isReadBack = writer.readBack();
            while (!isReadBack.getAsBoolean() && cluster.nowNs() - lateNs < 0) {
                cluster.turn(writer.step() == 0);
            }
            assertEquals(List.of("acknowledged writes could not be read back in time"),
                    writer.lost());
        } finally {
            Thread.currentThread().setUncaughtExceptionHandler(null);
        }
        assertEquals(List.of(), thrown);
    }
}
