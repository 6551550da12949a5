package io.quorate.golden;

import static io.quorate.internal.frames.UpgradeEntry.BASELINE_VERSION;

import io.quorate.node.NodeCounter;
import io.quorate.port.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The data that {@code .ci/golden} has recorded with each release. */
public final class Golden {
    /** All releases, the oldest first. */
    public static final List<String> RELEASES =
            List.of("d93fde2", "0e15c26a", "b527f619", "7da6097a", "53010455");

    private Golden() {
    }

    /** Returns that release and all later ones. */
    public static List<String> since(final String first) {
        return RELEASES.subList(RELEASES.indexOf(first), RELEASES.size());
    }

    /** Copies what a release has written under that name into a folder. */
    public static void unpack(final String commit, final String name, final Path folder)
            throws IOException {
        final String resource = "/golden/" + commit + "/" + name + ".zip";
        try (InputStream packed = Objects.requireNonNull(Golden.class.getResourceAsStream(resource),
                () -> resource + " is missing; run .ci/golden " + commit);
                ZipInputStream files = new ZipInputStream(packed)) {
            for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
                final Path path = folder.resolve(file.getName());
                Files.createDirectories(path.getParent());
                Files.copy(files, path);
            }
        }
    }

    /** Returns the version of the file {@code hard-state} of a folder's first member. */
    static int hardStateVersion(final Path folder) throws IOException {
        return Files.readAllBytes(folder.resolve("member-1/hard-state"))[7];
    }

    /** Asserts that a member which has answered a call has upgraded its log unasked. */
    static void assertUpgraded(final GoldenMember member) {
        member.runUntil(() -> member.counter(NodeCounter.FORMAT_VERSION) == BASELINE_VERSION);
    }

    /**
     * Checks the only member of a folder three times: as the release has left it, with the upgrade
     * of its first election in its log, and with a snapshot of today's build.
     */
    public static void checkThroughAnUpgrade(final Path folder,
            final Supplier<StateMachine> machine, final Consumer<GoldenMember> check) {
        final List<Consumer<GoldenMember>> steps = List.of(
                Golden::assertUpgraded, GoldenMember::takeSnapshot, member -> {});
        for (final Consumer<GoldenMember> step : steps) {
            try (GoldenMember member = GoldenMember.launch(folder, machine.get())) {
                check.accept(member);
                step.accept(member);
            }
        }
    }
}
