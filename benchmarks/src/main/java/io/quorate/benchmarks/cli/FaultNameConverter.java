package io.quorate.benchmarks.cli;

import io.quorate.sim.Fault;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the names of the simulator's faults, as in {@code late-founder}. */
final class FaultNameConverter implements ITypeConverter<Fault> {
    @Override
    public Fault convert(final String name) {
        return Stream.of(Fault.values()).filter(Fault::hasSwitch)
                .filter(fault -> of(fault).equals(name)).findFirst()
                .orElseThrow(() -> new TypeConversionException("there is no fault \"" + name
                        + "\" to switch; there are " + Stream.of(Fault.values())
                                .filter(Fault::hasSwitch).map(FaultNameConverter::of)
                                .collect(Collectors.joining(", "))));
    }

    /** The name of a fault on the command line. */
    static String of(final Fault fault) {
        return fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
