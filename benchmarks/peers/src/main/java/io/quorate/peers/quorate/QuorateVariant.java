package io.quorate.peers.quorate;

import io.quorate.benchmarks.cli.ParameterPreset;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A way to deploy Quorate that differs from the default in one thing. */
public enum QuorateVariant {
    /** The settings of the examples. */
    DEFAULT(""),
    /** The preset of that name, as {@link #KEYS} and {@link #DRIVER_THREAD} are. */
    NO_OFFLOAD("-no-offload"),
    /** The JVMs are told that the machine has eight processors. */
    EIGHT_PROCESSORS("-8-processors", "-XX:ActiveProcessorCount=8"),
    KEYS("-keys"),
    DRIVER_THREAD("-driver-thread"),
    /** Sockets get the buffers that Linux grants until {@code net.core.rmem_max} is raised. */
    SMALL_SOCKETS("-small-sockets", "-Dio.quorate.aeron.socketBytes=212992"),
    /** {@code /dev/shm} has 64 MiB, as in a container, so Aeron's buffers lie on the disk. */
    SMALL_SHM("-small-shm"),
    /** The heaps are in ordinary pages. */
    SMALL_PAGES("-small-pages", "-XX:-UseTransparentHugePages"),
    /** The logs lie on XFS, where they are written by system calls, on a loop device. */
    XFS("-xfs", "-Djava.io.tmpdir=" + xfsDirectory()),
    /**
     * The members are the server of the release that {@code QUORATE_LAST_RELEASE} names. The client
     * is the current build's, because the suite cannot run on the jars of another build.
     */
    RELEASED("-released");

    private static final String RELEASE = "QUORATE_LAST_RELEASE";
    private static final String SERVER = "quorate-server.jar";

    private final String suffix;
    @SuppressWarnings("ImmutableEnumChecker")            // made by List.of
    private final List<String> jvmFlags;

    QuorateVariant(final String suffix, final String... jvmFlags) {
        this.suffix = suffix;
        this.jvmFlags = List.of(jvmFlags);
    }

    /** The peer's name on the command line and in tables. */
    public String label() {
        return "quorate-deployed" + suffix;
    }

    /** The keys that the files of members and client have in addition. */
    Map<String, String> settings() {
        return switch (this) {
            case NO_OFFLOAD, KEYS,
                    DRIVER_THREAD -> ParameterPreset.of(suffix.substring(1)).single();
            default -> Map.of();
        };
    }

    /** The flags that the JVMs of members and client have in addition. */
    public List<String> jvmFlags() {
        return jvmFlags;
    }

    /** The command that runs the client's JVM, whose members inherit its mounts; often empty. */
    public List<String> wrapper() {
        return switch (this) {
            case SMALL_SHM -> afterMount("mount -t tmpfs -o size=64m tmpfs /dev/shm", "sh");
            case XFS -> afterMount("mkdir -p \"$0\" && image=$(mktemp) && truncate -s 8G \"$image\""
                    + " && mkfs.xfs -q \"$image\" && mount -o loop \"$image\" \"$0\""
                    + " && rm \"$image\"", xfsDirectory());
            default -> List.of();
        };
    }

    private static List<String> afterMount(final String script, final String dollarZero) {
        return List.of("unshare", "--mount", "sh", "-c", script + " && exec \"$@\"", dollarZero);
    }

    private static String xfsDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"), "quorate-xfs").toString();
    }

    /** The command that runs the release's server, with the flags that other members get. */
    static List<String> releasedServer(final Host host) {
        return Stream.of(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + releasedJars().resolve("jvm.flags")),
                ProcessClusterPlan.hugePageFlags(host),
                List.of("-jar", releasedJars().resolve(SERVER).toString()))
                .flatMap(List::stream).toList();
    }

    /** The folders of jars that it runs in addition to the suite. */
    public List<Path> code() {
        return this == RELEASED ? List.of(releasedJars()) : List.of();
    }

    /** Why the variant cannot be measured; empty if it can. */
    public String hindrance() {
        if (this == XFS) {
            return Files.isWritable(Path.of("/dev/loop-control"))
                    && Files.exists(Path.of("/sbin/mkfs.xfs")) ? ""
                            : "it mounts a loop device, and needs root and the package xfsprogs";
        }
        return this != RELEASED || Files.exists(releasedJars().resolve(SERVER)) ? ""
                : RELEASE + " does not point to a release; set it to the output of"
                        + " \".ci/released\"";
    }

    /** The release's commit, by which {@code .ci/released} names its folder; else the path. */
    public static String release() {
        return releasedJars().normalize().getParent().toString()
                .replaceFirst(".*/([0-9a-f]{40})$", "$1");
    }

    private static Path releasedJars() {
        return Path.of(System.getenv().getOrDefault(RELEASE, ""), "lib").toAbsolutePath();
    }
}
