package io.quorate.server.locks;

import io.quorate.server.cli.BadInputException;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Starts shell scripts in a session and process group of their own, which Java cannot do. The
 * group's id is that of the process. Signals to this process's group do not reach it.
 */
final class DetachedShell {
    private static final String SHELL = "/bin/sh";
    private static final List<String> SYSTEM_PATH = List.of("/usr/bin", "/bin");

    private DetachedShell() {
    }

    /** Returns a builder for a shell that runs {@code script}; add its arguments from $0 on. */
    static ProcessBuilder of(final String script) {
        if (!new File(SHELL).canExecute()) {
            throw new BadInputException("running a command under a lock needs " + SHELL + ", which"
                    + " this host does not have; run it on Linux or macOS with a shell, or take the"
                    + " lock from your program with the library quorate-locks");
        }
        final List<String> words = new ArrayList<>(findTool("setsid").map(List::of)
                .or(() -> findTool("perl")
                        .map(perl -> List.of(perl, "-MPOSIX", "-e", "setsid; exec @ARGV")))
                .orElseThrow(() -> new BadInputException("cannot run the command in its own POSIX"
                        + " session; install setsid, which is part of util-linux, or perl")));
        words.addAll(List.of(SHELL, "-c", script));
        return new ProcessBuilder(words);
    }

    private static Optional<String> findTool(final String name) {
        return findIn(SYSTEM_PATH, name).or(() -> find(name));
    }

    /** Finds a program as a shell does. */
    static Optional<String> find(final String program) {
        final String path = System.getenv("PATH");
        return findIn(program.contains("/") ? List.of("")
                : path == null ? SYSTEM_PATH : List.of(path.split(":", -1)), program);
    }

    private static Optional<String> findIn(final List<String> directories, final String program) {
        return directories.stream()
                .map(directory -> new File(directory.isEmpty() ? null : directory, program))
                .filter(file -> file.isFile() && file.canExecute()).map(File::getPath).findFirst();
    }

    /** Quotes a word for a script. */
    static String quote(final String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
