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
        final List<String> flags = needed.stream().flatMap(name -> missing(name).stream()).toList();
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

    private static Stream<Module> chronicle(Module core) {
        return core.getLayer() == null ? Stream.empty()
                : core.getLayer().findModule("chronicle.core").stream();
    }
}
