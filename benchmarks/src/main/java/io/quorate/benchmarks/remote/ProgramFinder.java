package io.quorate.benchmarks.remote;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs on the PATH. */
public final class ProgramFinder {
    private ProgramFinder() {
    }

    /** The path of a program, if it is installed. */
    public static Optional<Path> find(final String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name)).filter(Files::isExecutable)
                .findFirst();
    }
}
