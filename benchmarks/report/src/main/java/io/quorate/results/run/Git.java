package io.quorate.results.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Which commit a run was built from, as the {@code git} program tells.
 *
 * @param sha    the commit, 40 hex digits; null outside of a repository.
 * @param branch the branch; null outside of a repository or on a detached head.
 * @param dirty  whether tracked files differ from the commit; null when that is not known.
 */
public record Git(String sha, String branch, Boolean dirty) {
    /** Outside of any repository. */
    public static final Git NONE = new Git(null, null, null);

    private static final int SHORT = 7;

    /** Returns the revision of the checkout in which the running code was built. */
    public static Git ofThisBuild() {
        try {
            return ofBuild(Path.of(
                    Git.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        } catch (final URISyntaxException | FileSystemNotFoundException e) {
            return NONE;
        }
    }

    /**
     * Returns the revision of the Quorate checkout that contains the jar or class directory
     * {@code built}. A copy inside another project's repository has no commit.
     */
    public static Git ofBuild(final Path built) {
        for (Path at = built.toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.isRegularFile(at.resolve("consensus-core").resolve("pom.xml"))) {
                return Files.exists(at.resolve(".git")) ? ofWorkTree(at) : NONE;
            }
        }
        return NONE;
    }

    /** A description of the run is no reason to refuse the run, so a failure gives no commit. */
    private static Git ofWorkTree(final Path top) {
        try {
            final Process git = new ProcessBuilder("git", "status", "--porcelain=v2", "--branch",
                    "--untracked-files=no").directory(top.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            final List<String> lines;
            try (BufferedReader answer = git.inputReader(StandardCharsets.UTF_8)) {
                lines = answer.lines().toList();
            }
            final String sha = header(lines, "# branch.oid ");
            return sha == null ? NONE : new Git(sha, header(lines, "# branch.head "),
                    lines.stream().anyMatch(line -> !line.startsWith("#")));
        } catch (final IOException e) {
            return NONE;
        }
    }

    /** Git writes a word in parentheses if there is no commit or no branch. */
    private static String header(final List<String> lines, final String start) {
        return lines.stream().filter(line -> line.startsWith(start) && !line.endsWith(")"))
                .map(line -> line.substring(start.length())).findFirst().orElse(null);
    }

    /** The commit for names and tables: {@code 3f2c1ab}, {@code 3f2c1ab-dirty} or {@code nogit}. */
    public String label() {
        if (sha == null) {
            return "nogit";
        }
        final String brief = sha.substring(0, Math.min(SHORT, sha.length()));
        return Boolean.TRUE.equals(dirty) ? brief + "-dirty" : brief;
    }
}
