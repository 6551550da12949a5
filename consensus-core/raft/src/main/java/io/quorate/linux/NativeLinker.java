package io.quorate.linux;

import io.quorate.OperatingSystem;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;

/**
 * Makes method handles of C functions that take five numbers and return an {@code int}; a function
 * ignores arguments beyond its own. It uses {@code java.lang.foreign} from JDK 21 on, and its
 * predecessor on JDK 17, both by reflection. Both need {@code --enable-native-access}.
 *
 * <p>On JDK 17 it loads the incubator module itself, if {@code jdk.internal.module} is open. With
 * {@code --add-modules}, which works too, the JVM prints a warning, and other JDKs do not start.
 */
@FunctionalInterface
interface NativeLinker {
    int ARGUMENTS = 5;
    int INCUBATOR_JDK = 17;
    int FOREIGN_JDK_MIN = 21;
    String INCUBATOR = "jdk.incubator.foreign";

    MethodHandle find(String name) throws ReflectiveOperationException;

    /** Throws {@link UnsupportedOperationException} if host or JVM lack what is needed. */
    static NativeLinker ofThisJvm() throws ReflectiveOperationException {
        require(OperatingSystem.LINUX.isCurrent()
                && "64".equals(System.getProperty("sun.arch.data.model")), "it needs 64-bit Linux");
        final int jdk = Runtime.version().feature();
        require(jdk == INCUBATOR_JDK || jdk >= FOREIGN_JDK_MIN, "it needs JDK 17, or 21 or newer");
        return jdk == INCUBATOR_JDK ? incubating() : foreign();
    }

    private static NativeLinker foreign() throws ReflectiveOperationException {
        require((boolean) Module.class.getMethod("isNativeAccessEnabled")
                .invoke(NativeLinker.class.getModule()), "it needs --enable-native-access");
        final String api = "java.lang.foreign.";
        final Class<?> linkerType = Class.forName(api + "Linker");
        final Object linker = linkerType.getMethod("nativeLinker").invoke(null);
        final Object library = linkerType.getMethod("defaultLookup").invoke(linker);
        final Object noOptions = Array.newInstance(Class.forName(api + "Linker$Option"), 0);
        final Class<?> layouts = Class.forName(api + "ValueLayout");
        final Object signature = signature(api, layouts.getField("JAVA_INT").get(null),
                layouts.getField("JAVA_LONG").get(null));
        return name -> (MethodHandle) linkerType
                .getMethod("downcallHandle", Class.forName(api + "MemorySegment"),
                        Class.forName(api + "FunctionDescriptor"), noOptions.getClass())
                .invoke(linker, address(api, "find", library, name), signature, noOptions);
    }

    private static NativeLinker incubating() throws ReflectiveOperationException {
        loadIncubator();
        final String api = INCUBATOR + ".";
        final Class<?> linkerType = Class.forName(api + "CLinker");
        final Object linker;
        try {
            linker = linkerType.getMethod("getInstance").invoke(null);
        } catch (final InvocationTargetException e) {
            throw new UnsupportedOperationException("it needs --enable-native-access", e);
        }
        final Object library = linkerType.getMethod("systemLookup").invoke(null);
        final Object signature = signature(api, linkerType.getField("C_INT").get(null),
                linkerType.getField("C_LONG").get(null));
        final MethodType type =
                MethodType.methodType(int.class, Collections.nCopies(ARGUMENTS, long.class));
        return name -> (MethodHandle) linkerType
                .getMethod("downcallHandle", Class.forName(api + "Addressable"), MethodType.class,
                        Class.forName(api + "FunctionDescriptor"))
                .invoke(linker, address(api, "lookup", library, name), type, signature);
    }

    private static void loadIncubator() throws ReflectiveOperationException {
        if (ModuleLayer.boot().findModule(INCUBATOR).isEmpty()) {
            require(Object.class.getModule().isExported("jdk.internal.module",
                    NativeLinker.class.getModule()),
                    "it needs --add-opens=java.base/jdk.internal.module="
                            + Objects.toString(NativeLinker.class.getModule().getName(),
                                    "ALL-UNNAMED"));
            final Class<?> modules = Class.forName("jdk.internal.module.Modules");
            synchronized (modules) {                     // as its own methods are
                if (((Optional<?>) modules.getMethod("findLoadedModule", String.class)
                        .invoke(null, INCUBATOR)).isEmpty()) {
                    modules.getMethod("loadModule", String.class).invoke(null, INCUBATOR);
                }
            }
        }
    }

    private static Object signature(final String api, final Object result, final Object argument)
            throws ReflectiveOperationException {
        final Class<?> layout = Class.forName(api + "MemoryLayout");
        final Object[] arguments = (Object[]) Array.newInstance(layout, ARGUMENTS);
        Arrays.fill(arguments, argument);
        return Class.forName(api + "FunctionDescriptor")
                .getMethod("of", layout, arguments.getClass()).invoke(null, result, arguments);
    }

    private static Object address(final String api, final String method, final Object library,
            final String name) throws ReflectiveOperationException {
        final Optional<?> address = (Optional<?>) Class.forName(api + "SymbolLookup")
                .getMethod(method, String.class).invoke(library, name);
        require(address.isPresent(), "the C library has no function " + name);
        return address.get();
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new UnsupportedOperationException(otherwise);
        }
    }
}
