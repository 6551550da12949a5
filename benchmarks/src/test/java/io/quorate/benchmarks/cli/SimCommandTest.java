package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.sim.Fault;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SimCommandTest {
    @Test
    void seedsRunOnAllCoresAndAreAddedUp() {
        final List<String> said = run("sim --seeds 4 --seed 10 --minutes 1 --nodes 3").stream()
                .dropWhile(line -> line.matches("\\d of 4 seeds, .*"))     // every ten seconds
                .toList();

        assertEquals("seeds               4, starting at 10", said.get(0));
        for (final String told : List.of("simulated hours     0.1", "events  ",
                "operations checked  ", "slowest check  ", "faults injected     loss ")) {
            assertTrue(said.stream().anyMatch(line -> line.startsWith(told)), told + said);
        }
        assertEquals("no rule violation was found", said.getLast());
    }

    @Test
    void oneSeedTellsAllThatHappensAndTheSameHashEachTime() {
        final List<String> once = run("sim --seed 10 --minutes 1");
        final List<String> again = run("sim --seed 10 --minutes 1");

        assertTrue(once.get(0).contains("starts incarnation 1"), once.get(0));
        assertTrue(once.getLast().matches("seed 10: .*, trace [0-9a-f]{16}"));
        assertEquals(once, again);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--minutes 5 | 1 | which never occurred: partition, priorities",
        "--minutes 9 | 1 | which never occurred: partition, priorities",
        "--with priorities | 1 | which never occurred: priorities",
        "--with client --without priorities | 0 | with your options: partition, priorities",
        "--with priorities --without priorities | 0 | with your options: partition, priorities",
        "--nodes 1 | 0 | with your options: partition, priorities",
        "--minutes 1 | 0 | with your options: partition, priorities"})
    void aMissingFaultFailsTheRunUnlessAnOptionMayHaveRuledItOut(final String options,
            final int exitCode, final String verdict) {
        final StringWriter out = new StringWriter();
        final SimCommand command = new SimCommand();
        new CommandLine(command).setOut(new PrintWriter(out, true)).parseArgs(options.split(" "));

        assertEquals(exitCode, command.judgeCoverage(List.of(Fault.PARTITION, Fault.PRIORITIES)));

        assertTrue(out.toString().contains(verdict + System.lineSeparator()), out::toString);
    }

    private static List<String> run(final String typed) {
        final StringWriter out = new StringWriter();
        final PrintWriter printer = new PrintWriter(out, true);
        assertEquals(0, new Quorate(printer, printer).run(typed.split(" ")), out::toString);
        return out.toString().lines().toList();
    }
}
