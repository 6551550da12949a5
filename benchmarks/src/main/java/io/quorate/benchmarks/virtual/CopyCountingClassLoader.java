package io.quorate.benchmarks.virtual;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.IntFunction;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Loads Quorate and Agrona once more, with a call of {@link CommandCopyCounter#onCopy} in the
 * method by which all of Agrona's buffers copy. So the product counts nothing itself, and no copy
 * can be forgotten.
 */
final class CopyCountingClassLoader extends ClassLoader {
    private static final String UNSAFE = "org.agrona.UnsafeApi";
    private static final String COPY = "copyMemory(Ljava/lang/Object;JLjava/lang/Object;JJ)V";
    private static final int BASE = 0;           // the slots of that method's arguments
    private static final int OFFSET = 1;
    private static final int BYTES = 6;

    private CopyCountingClassLoader() {
        super(CopyCountingClassLoader.class.getClassLoader());
    }

    /**
     * Loads a {@link CommandCopyCounter} in a class loader that reports every memory copy to it.
     */
    @SuppressWarnings("unchecked")
    static IntFunction<Map<String, Long>> copies() {
        try {
            return (IntFunction<Map<String, Long>>) new CopyCountingClassLoader()
                    .loadClass(CommandCopyCounter.class.getName()).getConstructor().newInstance();
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the classes that count copies", e);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve)
            throws ClassNotFoundException {
        if (!name.startsWith("io.quorate.") && !name.startsWith("org.agrona.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes =
                    name.equals(UNSAFE) ? watched(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] watched(final byte[] unsafeApi) {
        final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(unsafeApi).accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(final int access, final String name,
                    final String descriptor, final String signature, final String[] thrown) {
                final MethodVisitor method =
                        super.visitMethod(access, name, descriptor, signature, thrown);
                return COPY.equals(name + descriptor) ? new CallingFirst(method) : method;
            }
        }, 0);
        return writer.toByteArray();
    }

    /** Begins a method with the call of {@link CommandCopyCounter#onCopy}. */
    private static final class CallingFirst extends MethodVisitor {
        CallingFirst(final MethodVisitor method) {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            visitVarInsn(Opcodes.ALOAD, BASE);
            visitVarInsn(Opcodes.LLOAD, OFFSET);
            visitVarInsn(Opcodes.LLOAD, BYTES);
            visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(CommandCopyCounter.class),
                    "onCopy", "(Ljava/lang/Object;JJ)V", false);
        }
    }
}
