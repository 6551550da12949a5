package io.quorate;

import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassWriter;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.MethodVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Opcodes;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Type;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Records the classes that a step of a scenario passes through. The scenario runs in a class loader
 * of its own, in which each method of the core reports its calls. Methods that also run in the
 * scenario's {@link #baseline} are left out, since a duty cycle calls most parts anyway.
 */
public final class ClassRecorder extends ClassLoader {
    private static final Path PAGE = Path.of("..", "docs", "internals", "architecture.md");
    private static final String TESTS = ".*(/test-classes/|-tests\\.jar!).*";
    private static final ThreadLocal<Set<String>> CALLED = new ThreadLocal<>();
    private static final Set<String> BASELINE = new HashSet<>();
    private static final Set<String> STEP = new LinkedHashSet<>();

    private ClassRecorder() {
        super(ClassRecorder.class.getClassLoader());
    }

    /**
     * Runs a public scenario; returns the recorded classes in the order of their first call.
     *
     * @param methods a regular expression for the methods that count, which are written like
     *                {@code io/quorate/internal/raft/Raft.onTime(J)I}
     */
    public static synchronized List<String> classesOf(final Class<? extends Runnable> scenario,
            final String methods) throws ReflectiveOperationException {
        BASELINE.clear();
        STEP.clear();
        ((Runnable) new ClassRecorder().loadClass(scenario.getName()).getConstructor()
                .newInstance()).run();
        return STEP.stream().filter(method -> method.matches(methods) && !BASELINE.contains(method))
                .map(method -> method.replaceFirst("^[\\w/]*/(\\w+).*", "$1")).distinct().toList();
    }

    /** The classes that the architecture page names in the paragraph with that bold beginning. */
    public static List<String> listedAfter(final String beginning) throws IOException {
        final String paragraph = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("**" + beginning)).findFirst().orElseThrow();
        return Pattern.compile("`([A-Z]\\w+)`").matcher(paragraph).results()
                .map(name -> name.group(1)).distinct().toList();
    }

    /** For a scenario: runs what happens anyway. */
    public static void baseline(final Runnable work) {
        collect(BASELINE, work);
    }

    /** For a scenario: runs the step to record. Only the calling thread counts. */
    public static void step(final Runnable work) {
        collect(STEP, work);
    }

    private static void collect(final Set<String> methods, final Runnable work) {
        CALLED.set(methods);
        try {
            work.run();
        } finally {
            CALLED.remove();
        }
    }

    /** Called at the beginning of each method of the core. */
    public static void onCall(final String method) {
        if (CALLED.get() != null) {
            CALLED.get().add(method);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve)
            throws ClassNotFoundException {
        if (!name.startsWith("io.quorate.") || name.equals(ClassRecorder.class.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }
    }

    private Class<?> define(final String name) throws ClassNotFoundException {
        final URL file = getResource(name.replace('.', '/') + ".class");
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        try (InputStream in = file.openStream()) {
            final byte[] bytes = file.getPath().matches(TESTS) ? in.readAllBytes()
                    : reporting(new ClassReader(in));
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** The class with a call of {@link #onCall} in each method but its static initializer. */
    private static byte[] reporting(final ClassReader type) {
        final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(final int access, final String name,
                    final String descriptor, final String signature, final String[] thrown) {
                final MethodVisitor method =
                        super.visitMethod(access, name, descriptor, signature, thrown);
                return name.equals("<clinit>") ? method : new MethodVisitor(api, method) {
                    @Override
                    public void visitCode() {
                        super.visitCode();
                        visitLdcInsn(type.getClassName() + "." + name + descriptor);
                        visitMethodInsn(Opcodes.INVOKESTATIC,
                                Type.getInternalName(ClassRecorder.class), "onCall",
                                "(Ljava/lang/String;)V", false);
                    }
                };
            }
        }, 0);
        return writer.toByteArray();
    }
}
