package io.quorate;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * The flags with which a JVM must be started to run Quorate, as the build wrote them down.
 *
 * <p>Off-heap memory is reached through packages that the JDK keeps to itself, and only a flag at
 * start-up opens them. Immutable; any thread may call.
 *
 * <p>On the class path, {@code --add-opens=java.base/P=ALL-UNNAMED} opens the package P:
 * <ul>
 * <li>{@code jdk.internal.misc} and {@code java.util.zip} are required, for off-heap buffers and
 *     their checksums.
 * <li>{@code sun.nio.ch} lets one system call send or receive many datagrams. Without it, long
 *     commands are slower, and one warning is logged.
 * <li>{@code java.lang.reflect}, {@code jdk.internal.ref} and {@code sun.nio.ch} are required for
 *     {@code storage = chronicle}.
 * </ul>
 *
 * <p>{@code --enable-native-access=ALL-UNNAMED} lets the other members notice sooner that this
 * process was killed, because its TCP connections then close before its memory is freed. That also
 * needs Linux 5.9, the package {@code sun.nio.ch}, and permission for the system call
 * {@code close_range}.
 *
 * <p>{@code -XX:+UseTransparentHugePages} helps with that too, because Linux frees huge pages
 * sooner.
 *
 * <p>{@code --sun-misc-unsafe-memory-access=allow} stops the JVM from warning about libraries that
 * use {@code sun.misc.Unsafe}.
 *
 * <p>With {@code java -jar}, the manifest's line {@code Add-Opens} can open the packages, and its
 * line {@code Enable-Native-Access} replaces that flag. Put these lines into
 * {@code manifestEntries} of the Maven jar plugin, which Spring Boot keeps when it repackages the
 * jar. With the shade plugin use its {@code ManifestResourceTransformer}, and with Gradle use
 * {@code manifest.attributes}.
 *
 * <p>On the module path, neither {@code ALL-UNNAMED} nor the manifest applies, so name the modules.
 * The first two flags are required, and the last four are for Chronicle storage:
 * <pre>
 *   --add-opens=java.base/jdk.internal.misc=org.agrona
 *   --add-opens=java.base/java.util.zip=io.quorate.core
 *   --add-opens=java.base/sun.nio.ch=org.agrona,io.quorate.core,io.quorate.transport.aeron
 *   --enable-native-access=io.quorate.core
 *   --add-modules=org.slf4j,jdk.unsupported
 *   --add-opens=java.base/sun.nio.ch=chronicle.core
 *   --add-opens=java.base/java.lang.reflect=chronicle.core
 *   --add-opens=java.base/jdk.internal.ref=chronicle.core
 * </pre>
 *
 * <p>Your module requires {@code io.quorate.core}. It must open the packages
 * of its typed commands, and of a detector of its own, to {@code io.quorate.core}.
 */
public final class JvmFlags {
    private static final String OPENING = "--add-opens=java.base/";
    private static final String CLOSED =
            "This JVM has not opened the JDK packages that Quorate needs; start java with ";
    private static final Module JAVA_BASE = Object.class.getModule();
    private static final List<String> FLAGS =
            List.of(Quorate.resource("jvm.flags").split("\\s+"));
    /** Off-heap buffers, and the checksum of their bytes. */
    private static final List<String> CORE_PACKAGES = List.of("jdk.internal.misc", "java.util.zip");

    // Maven runs a modular project's tests with the core on the module path, but with test
    // libraries such as the simulator on the class path, which no descriptor can name.
    static {
        final Module core = JvmFlags.class.getModule();
        if (core.isNamed()) {
            core.getDescriptor().exports().forEach(export ->
                    core.addExports(export.source(), core.getClassLoader().getUnnamedModule()));
        }
    }

    private JvmFlags() {
    }

    /** All flags, in the order in which a command line should carry them; never empty. */
    public static List<String> list() {
        return FLAGS;
    }

    /**
     * Throws unless all these packages of {@code java.base} are open to Quorate and its libraries.
     *
     * @param packages names such as {@code "jdk.internal.misc"}
     * @throws IllegalStateException if one is closed; the message names all flags that this JVM
     *                               lacks, those for other parts of Quorate among them
     */
    public static void require(String... packages) {
        if (Stream.of(packages).allMatch(name -> missing(name).isEmpty())) {
            return;
        }
        final Stream<String> listed = FLAGS.stream().filter(flag -> flag.startsWith(OPENING))
                .map(flag -> flag.substring(OPENING.length(), flag.indexOf('=', OPENING.length())));
        throw new IllegalStateException(CLOSED + Stream.concat(listed, Stream.of(packages))
                .distinct().flatMap(name -> missing(name).stream())
                .collect(Collectors.joining(" ")));
    }

    /**
     * Checks that the JVM has opened the JDK packages that Quorate's core needs, and those in
     * {@code more}.
     *
     * @param more what the chosen parts need, such as a storage's {@code jdkPackages()}
     * @throws IllegalStateException if one is closed; the message names the flags for these
     *                               packages alone, and the line of a manifest that replaces them
     */
    public static void requireCore(List<String> more) {
        final List<String> needed =
                Stream.concat(CORE_PACKAGES.stream(), more.stream()).distinct().toList();
        final List<String> flags =
                Stream.concat(needed.stream().flatMap(name -> missing(name).stream()),
                        more.isEmpty() ? Stream.empty() : modulesForChronicle()).toList();
        if (flags.isEmpty()) {
            return;
        }
        final String manifest = JvmFlags.class.getModule().isNamed() ? ""
                : " (in a test: surefire's argLine). With java -jar, you can add this line to the"
                        + " jar's manifest instead: Add-Opens: " + needed.stream()
                                .map(name -> "java.base/" + name).collect(Collectors.joining(" "));
        throw new IllegalStateException(CLOSED + String.join(" ", flags) + manifest);
    }

    /** Returns the flags still needed to open a package to the modules that use it. */
    private static List<String> missing(String packageName) {
        return modulesOf(packageName).filter(module -> !JAVA_BASE.isOpen(packageName, module))
                .map(module -> OPENING + packageName + "="
                        + (module.isNamed() ? module.getName() : "ALL-UNNAMED"))
                .distinct().toList();
    }

    /**
     * Returns the modules that need access to a JDK package. On the class path, that is only the
     * unnamed module.
     */
    private static Stream<Module> modulesOf(String packageName) {
        final Module core = JvmFlags.class.getModule();
        final Module agrona = DirectBuffer.class.getModule();
        return switch (packageName) {
            case "jdk.internal.misc" -> Stream.of(agrona);
            case "sun.nio.ch" -> Stream.concat(Stream.of(agrona), chronicle(core));
            case "java.lang.reflect", "jdk.internal.ref" -> core.isNamed() ? chronicle(core)
                    : Stream.of(core);
            default -> Stream.of(core);
        };
    }

    /** Chronicle has no descriptor that would have the JVM load the modules that it uses. */
    private static Stream<String> modulesForChronicle() {
        return chronicle(JvmFlags.class.getModule())
                .flatMap(chronicle -> Stream.of("org.slf4j", "jdk.unsupported")
                        .filter(name -> chronicle.getLayer().findModule(name).isEmpty()))
                .map(name -> "--add-modules=" + name);
    }

    private static Stream<Module> chronicle(Module core) {
        return core.getLayer() == null ? Stream.empty()
                : core.getLayer().findModule("chronicle.core").stream();
    }
}
