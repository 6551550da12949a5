import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ASM9;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;

/**
 * Copies a jar without what its users can't see: keeps public and protected types and their public
 * and protected members, without code. A type takes the members of a superclass that is not public
 * as its own, as users see it so. Packages, types and members that are marked as internal are left
 * out. The script "make" runs it with the jar to read, the jar to write and, if only some types are
 * promised, their names.
 */
final class Signatures {
    private static final int VISIBLE = ACC_PUBLIC | ACC_PROTECTED;
    private static final String INTERNAL = "Lio/quorate/Internal;";

    private Signatures() {
    }

    public static void main(String[] jars) throws IOException {
        final Map<String, byte[]> classes = new TreeMap<>();
        try (ZipFile in = new ZipFile(jars[0])) {
            for (final ZipEntry entry : in.stream().toList()) {
                if (entry.getName().endsWith(".class")) {
                    try (InputStream bytes = in.getInputStream(entry)) {
                        classes.put(entry.getName().replace(".class", ""), bytes.readAllBytes());
                    }
                }
            }
        }
        final Set<String> kept = new TreeSet<>();
        final List<String> promised = List.of(jars).subList(2, jars.length);
        for (final String name : promised.isEmpty() ? classes.keySet() : promised) {
            if (isVisible(name, classes) && !isInInternalPackage(name, classes)) {
                kept.add(name);
            }
        }
        try (OutputStream file = Files.newOutputStream(Path.of(jars[1]));
                ZipOutputStream out = new ZipOutputStream(file)) {
            out.setLevel(9);
            for (final String name : kept) {
                final ZipEntry entry = new ZipEntry(name + ".class");
                entry.setTime(0);
                out.putNextEntry(entry);
                out.write(new Copy(kept, classes).of(name));
            }
        }
        System.out.println(jars[1] + ": " + kept.size() + " types, " + Files.size(Path.of(jars[1]))
                + " bytes");
    }

    private static boolean isInInternalPackage(String name, Map<String, byte[]> classes) {
        final byte[] info =
                classes.get(name.substring(0, name.lastIndexOf('/')) + "/package-info");
        return info != null
                && new String(info, StandardCharsets.ISO_8859_1).contains(INTERNAL);
    }

    /** Returns what is marked as internal: "" for the type itself, and the keys of its members. */
    private static Set<String> internalParts(byte[] type) {
        final Set<String> parts = new HashSet<>();
        new ClassReader(type).accept(new ClassVisitor(ASM9) {
            @Override
            public AnnotationVisitor visitAnnotation(String annotation, boolean atRuntime) {
                return note("", annotation);
            }

            @Override
            public FieldVisitor visitField(int access, String name, String type, String generic,
                    Object value) {
                return new FieldVisitor(ASM9) {
                    @Override
                    public AnnotationVisitor visitAnnotation(String annotation, boolean atRuntime) {
                        return note(name, annotation);
                    }
                };
            }

            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic,
                    String[] thrown) {
                return new MethodVisitor(ASM9) {
                    @Override
                    public AnnotationVisitor visitAnnotation(String annotation, boolean atRuntime) {
                        return note(name + type, annotation);
                    }
                };
            }

            private AnnotationVisitor note(String part, String annotation) {
                if (annotation.equals(INTERNAL)) {
                    parts.add(part);
                }
                return null;
            }
        }, ClassReader.SKIP_CODE);
        return parts;
    }

    /** A nested type is as visible as the least visible type around it. */
    private static boolean isVisible(String name, Map<String, byte[]> classes) {
        final int[] access = {new ClassReader(classes.get(name)).getAccess()};
        final String[] outer = {null};
        new ClassReader(classes.get(name)).accept(new ClassVisitor(ASM9) {
            @Override
            public void visitInnerClass(String inner, String around, String simple, int flags) {
                if (inner.equals(name)) {
                    access[0] = around == null ? 0 : flags;
                    outer[0] = around;
                }
            }
        }, ClassReader.SKIP_CODE);
        return (access[0] & VISIBLE) != 0 && !internalParts(classes.get(name)).contains("")
                && (outer[0] == null || isVisible(outer[0], classes));
    }

    /** Writes one type and what it inherits from superclasses that users can't name. */
    private static final class Copy extends ClassVisitor {
        private final Set<String> kept;
        private final Map<String, byte[]> classes;
        private final Set<String> members = new HashSet<>();
        private boolean isSuperclass;

        Copy(Set<String> kept, Map<String, byte[]> classes) {
            super(ASM9, new ClassWriter(0));
            this.kept = kept;
            this.classes = classes;
        }

        byte[] of(String name) {
            String hidden = superclass(name);
            read(name);
            isSuperclass = true;
            while (isHidden(hidden)) {
                read(hidden);
                hidden = superclass(hidden);
            }
            cv.visitEnd();
            return ((ClassWriter) cv).toByteArray();
        }

        private void read(String name) {
            members.addAll(internalParts(classes.get(name)));    // skipped as if already written
            new ClassReader(classes.get(name)).accept(this,
                    ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        }

        private String superclass(String name) {
            return new ClassReader(classes.get(name)).getSuperName();
        }

        private boolean isHidden(String name) {
            return classes.containsKey(name) && !kept.contains(name);
        }

        @Override
        public void visit(int version, int access, String name, String generic, String parent,
                String[] interfaces) {
            if (isSuperclass) {
                return;
            }
            final Set<String> all = new LinkedHashSet<>(List.of(interfaces));
            String visible = parent;
            while (isHidden(visible)) {
                all.addAll(List.of(new ClassReader(classes.get(visible)).getInterfaces()));
                visible = superclass(visible);
            }
            all.removeIf(this::isHidden);
            super.visit(version, access, name, visible.equals(parent) ? generic : null, visible,
                    all.toArray(String[]::new));
        }

        @Override
        public FieldVisitor visitField(int access, String name, String type, String generic,
                Object value) {
            return (access & VISIBLE) == 0 || !members.add(name) ? null
                    : super.visitField(access, name, type, generic, value);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String generic,
                String[] thrown) {
            return (access & VISIBLE) == 0 || isSuperclass && name.equals("<init>")
                    || !members.add(name + type) ? null
                            : super.visitMethod(access, name, type, generic, thrown);
        }

        @Override
        public void visitInnerClass(String name, String outer, String simple, int access) {
            if (!isSuperclass) {
                super.visitInnerClass(name, outer, simple, access);
            }
        }

        @Override
        public void visitNestHost(String host) {
            // only the JVM's access checks need it
        }

        @Override
        public void visitNestMember(String member) {
            // only the JVM's access checks need it
        }

        @Override
        public void visitPermittedSubclass(String subclass) {
            // the signatures of earlier releases have none
        }

        @Override
        public void visitEnd() {
            // called by of(), after the last superclass
        }
    }
}
