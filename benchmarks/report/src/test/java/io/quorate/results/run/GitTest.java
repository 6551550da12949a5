package io.quorate.results.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class GitTest {
    private static final String SHA = "3f2c1ab0123456789abcdef0123456789abcdef0";

    @TempDir
    private Path top;

    private static void git(final Path directory, final String words) throws Exception {
        assertEquals(0,
                new ProcessBuilder(("git -c user.name=a -c user.email=a@example.org " + words)
                        .split(" ")).directory(directory.toFile()).start().waitFor());
    }

    @Test
    void aLabelSaysWhatIsKnown() {
        assertEquals("3f2c1ab", new Git(SHA, "main", false).label());
        assertEquals("3f2c1ab", new Git(SHA, "main", null).label());
        assertEquals("3f2c1ab-dirty", new Git(SHA, "main", true).label());
        assertEquals("nogit", Git.NONE.label());
    }

    @Test
    void aBuildNamesTheCommitOfQuoratesCheckoutAndNeverThatOfAProjectAroundIt() throws Exception {
        git(top, "init -q");
        git(top, "commit -q --allow-empty -m around");
        final Path quorate = top.resolve("quorate");
        final Path pom = Files.createFile(
                Files.createDirectories(quorate.resolve("consensus-core")).resolve("pom.xml"));
        final Path jar = quorate.resolve("benchmarks/target/benchmarks.jar");
        assertEquals(Git.NONE, Git.ofBuild(jar));

        git(quorate, "init -q -b topic/one");
        assertEquals(Git.NONE, Git.ofBuild(jar));
        git(quorate, "add .");
        git(quorate, "commit -q -m first");
        final String sha = Files.readString(quorate.resolve(".git/refs/heads/topic/one")).strip();
        assertEquals(new Git(sha, "topic/one", false), Git.ofBuild(jar));

        git(quorate, "checkout -q --detach");
        Files.writeString(pom, "changed");
        assertEquals(new Git(sha, null, true), Git.ofBuild(jar));
    }
}
