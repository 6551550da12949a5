package io.quorate.storage.chronicle;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.onoes.ExceptionHandler;
import net.openhft.chronicle.core.onoes.Slf4jExceptionHandler;
import net.openhft.chronicle.core.onoes.ThreadLocalisedExceptionHandler;

/**
 * Stops Chronicle from reporting its usage, from printing, and from starting threads of its own.
 * Call {@link #apply} before any class of Chronicle is loaded.
 *
 * <p>Chronicle reports trouble through handlers that the whole process shares. Its errors and
 * warnings go to the {@link System.Logger} of this package; everything below is dropped. Handlers
 * and system properties that the application has set stay as they are.
 */
final class ChronicleProcessSettings {
    private static final String SLF4J_VERBOSITY = "slf4j.internal.verbosity";
    private static final String SLF4J_2_PROVIDERS =
            "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";
    private static final String SLF4J_1_BINDING = "org/slf4j/impl/StaticLoggerBinder.class";

    static {
        setUnlessSet("chronicle.analytics.disable", "true");
        setUnlessSet("chronicle.announcer.disable", "true");
        setUnlessSet("chronicle.disk.monitor.disable", "true");   // and its thread
        initialiseChronicle();
        final Logger logger = System.getLogger(ChronicleProcessSettings.class.getPackageName());
        if (isUntouched(Jvm.error())) {
            Jvm.setErrorExceptionHandler(
                    (source, message, thrown) -> logger.log(Level.ERROR, message, thrown));
        }
        if (isUntouched(Jvm.warn())) {
            Jvm.setWarnExceptionHandler(
                    (source, message, thrown) -> logger.log(Level.WARNING, message, thrown));
        }
        if (isUntouched(Jvm.debug())) {
            Jvm.disableDebugHandler();
        }
        if (isUntouched(Jvm.perf())) {
            Jvm.disablePerfHandler();
        }
    }

    /** Initialises Chronicle's class {@code Jvm}, with some system properties set temporarily. */
    private static void initialiseChronicle() {
        final List<String> temporary = new ArrayList<>();
        // Jvm loads a file "system.properties" of the working directory into the whole process,
        // unless this property names another file.
        if (setUnlessSet("system.properties", "io/quorate/storage/chronicle/none.properties")) {
            temporary.add("system.properties");
        }
        // Chronicle brings SLF4J along, which would ask an application that does not use it for a
        // provider.
        if (!hasSlf4jProvider() && setUnlessSet(SLF4J_VERBOSITY, "ERROR")) {
            temporary.add(SLF4J_VERBOSITY);
        }
        try {
            Jvm.init();
        } finally {
            temporary.forEach(System::clearProperty);
        }
    }

    private static boolean hasSlf4jProvider() {
        final ClassLoader loader = Jvm.class.getClassLoader();
        return System.getProperty("slf4j.provider") != null
                || loader.getResource(SLF4J_2_PROVIDERS) != null
                || loader.getResource(SLF4J_1_BINDING) != null;
    }

    /** Sets a system property unless it is set already; returns whether this call set it. */
    private static boolean setUnlessSet(final String property, final String value) {
        return System.getProperties().putIfAbsent(property, value) == null;
    }

    /** Whether the handler is Chronicle's default. */
    private static boolean isUntouched(final ExceptionHandler handler) {
        final ExceptionHandler inForce = handler instanceof ThreadLocalisedExceptionHandler shared
                ? shared.defaultHandler() : handler;
        return inForce instanceof Slf4jExceptionHandler;
    }

    private ChronicleProcessSettings() {
    }

    /** Applies the settings to this process, once. */
    static void apply() {
        // the static initialiser did it when this class was loaded
    }
}
