package io.quorate.benchmarks.cli;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the fields that a method uses, itself or through other methods of its class. */
final class FieldsInUse extends ClassVisitor {
    private final Map<String, Set<String>> uses = new HashMap<>();      // methods end in "()"
    private String owner;

    private FieldsInUse() {
        super(Opcodes.ASM9);
    }

    static Set<String> by(final Method method) throws IOException {
        final FieldsInUse visitor = new FieldsInUse();
        final ClassReader reader = new ClassReader(method.getDeclaringClass().getName());
        visitor.owner = reader.getClassName();
        reader.accept(visitor, 0);
        final Set<String> found = new HashSet<>();
        visitor.collect(method.getName() + "()", found);
        return found;
    }

    private void collect(final String name, final Set<String> found) {
        if (found.add(name)) {
            uses.getOrDefault(name, Set.of()).forEach(used -> collect(used, found));
        }
    }

    @Override
    public MethodVisitor visitMethod(final int access, final String method, final String type,
            final String signature, final String[] exceptions) {
        final Set<String> used = uses.computeIfAbsent(method + "()", any -> new HashSet<>());
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitFieldInsn(final int opcode, final String of, final String name,
                    final String descriptor) {
                if (of.equals(owner)) {
                    used.add(name);
                }
            }

            @Override
            public void visitMethodInsn(final int opcode, final String of, final String name,
                    final String descriptor, final boolean isInterface) {
                if (of.equals(owner)) {
                    used.add(name + "()");
                }
            }
        };
    }
}
