package io.quorate.benchmarks.process;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs on the PATH, or in the system directories that a user's PATH often lacks. */
public final class ProgramFinder {
    private ProgramFinder() {
    }

    /** The path of a program, if it is installed. */
    public static Optional<Path> find(final String name) {
        return Stream.concat(
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)),
                Stream.of("/usr/sbin", "/sbin"))
                .flatMap(directory -> Stream.of(name, name + ".exe")
                        .map(file -> new File(directory.isEmpty() ? "." : directory, file)))
                .filter(File::canExecute).map(File::toPath).findFirst();
    }
}
