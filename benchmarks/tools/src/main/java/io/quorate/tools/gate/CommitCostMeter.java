package io.quorate.tools.gate;

import io.quorate.benchmarks.virtual.VirtualCluster;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.internal.sim.cluster.SimulatedNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * What the protocol costs in numbers that no noise touches: messages, bytes, syncs and rounds,
 * counted in virtual time, and what is allocated and copied. The same code gives the same numbers,
 * to the last digit, on any machine.
 */
final class CommitCostMeter {
    private static final int COMMANDS = 1000;
    private static final int ELECTIONS = 1000;
    private static final int PAYLOAD = 32;
    private static final long SYNC_NS = 1_000_000;

    private CommitCostMeter() {
    }

    /** Runs the simulations, and returns all counts by name. */
    public static SortedMap<String, Long> count() {
        final SortedMap<String, Long> counts = new TreeMap<>();
        for (final int nodes : new int[] {3, 5}) {
            addCommits(counts, nodes, 1);
            addCommits(counts, nodes, 100);
            addSyncs(counts, nodes, 1);
            addSyncs(counts, nodes, 100);
            addElections(counts, nodes);
        }
        for (final String storage : List.of("memory", "mapped")) {
            counts.put("commits_1000.nodes_3.storage_" + storage + ".allocated_bytes",
                    CommandAllocationMeter.perThousand(storage));
        }
        addPuts(counts);
        return counts;
    }

    private static void addPuts(final SortedMap<String, Long> counts) {
        final IntFunction<Map<String, Long>> copies = CopyCountingClassLoader.copies();
        for (final int bytes : new int[] {32, 1 << 10, 16 << 10}) {
            final String name = "puts_1000.bytes_" + bytes;
            counts.put(name + ".allocated_bytes", CommandAllocationMeter.perThousandPuts(bytes));
            if (bytes <= 1 << 10) {
                copies.apply(bytes).forEach((part, count) ->
                        counts.put(name + "." + part + ".copies", count));
            }
        }
    }

    private static void addCommits(final SortedMap<String, Long> counts, final int nodes,
            final int atOnce) {
        // so rare a heartbeat that none falls among the commits
        final VirtualCluster cluster = new VirtualCluster(
                VirtualClusterSettings.of(nodes, 100_000, 200_000,
                        VirtualClusterSettings.Wire.of(0.05)));
        cluster.until(cluster::isSettled);
        cluster.pass(1_000_000_000);
        final SimulatedNode leader = cluster.leader();
        final UnsafeBuffer command = new UnsafeBuffer(ByteBuffer.allocate(PAYLOAD));
        final long messages = cluster.sent();
        final long bytes = cluster.sentBytes();
        for (int i = 0; i < COMMANDS; i += atOnce) {
            for (int j = 0; j < atOnce; j++) {
                cluster.propose(leader, command);
            }
            final long last = leader.raft().lastIndex();
            cluster.until(() -> leader.raft().commitIndex() >= last);
            cluster.pass(1_000_000);
        }
        final String name = "commits_1000.nodes_" + nodes + ".at_once_" + atOnce;
        counts.put(name + ".messages", cluster.sent() - messages);
        counts.put(name + ".wire_bytes", cluster.sentBytes() - bytes);
    }

    /**
     * Adds to {@code counts} the disk syncs of a simulated cluster under a steady load. Each sync
     * takes a millisecond.
     */
    private static void addSyncs(final SortedMap<String, Long> counts, final int nodes,
            final int inOneSync) {
        final VirtualCluster cluster = new VirtualCluster(VirtualClusterSettings.of(nodes, 100_000,
                200_000, VirtualClusterSettings.Wire.of(0.05)), SYNC_NS);
        cluster.until(cluster::isSettled);
        cluster.pass(1_000_000_000);
        final SimulatedNode leader = cluster.leader();
        final UnsafeBuffer command = new UnsafeBuffer(ByteBuffer.allocate(PAYLOAD));
        final long before = cluster.syncs();
        for (int i = 0; i < COMMANDS; i++) {
            cluster.propose(leader, command);
            final long last = leader.raft().lastIndex();
            if (inOneSync == 1) {
                cluster.until(() -> leader.raft().commitIndex() >= last);
            }
            cluster.pass(SYNC_NS / inOneSync);
        }
        cluster.pass(100 * SYNC_NS);
        counts.put("commits_1000.nodes_" + nodes + ".in_one_sync_" + inOneSync + ".syncs",
                cluster.syncs() - before);
    }

    private static void addElections(final SortedMap<String, Long> counts, final int nodes) {
        final List<VirtualElectionResult> trials = VirtualElectionRunner.run(
                VirtualClusterSettings.of(nodes, 50, 100, VirtualClusterSettings.Wire.of(1)),
                ELECTIONS);
        counts.put("elections_1000.nodes_" + nodes + ".rounds",
                trials.stream().mapToLong(VirtualElectionResult::rounds).sum());
        counts.put("elections_1000.nodes_" + nodes + ".messages",
                trials.stream().mapToLong(VirtualElectionResult::messages).sum());
    }

    /**
     * Loads Quorate and Agrona once more, with a call of {@link CommandCopyCounter#onCopy} in the
     * method by which all of Agrona's buffers copy. So the product counts nothing itself, and no
     * copy can be forgotten.
     */
    private static final class CopyCountingClassLoader extends ClassLoader {
        private static final String UNSAFE = "org.agrona.UnsafeApi";
        private static final String COPY = "copyMemory(Ljava/lang/Object;JLjava/lang/Object;JJ)V";
        private static final int BASE = 0;           // the slots of that method's arguments
        private static final int OFFSET = 1;
        private static final int BYTES = 6;

        private CopyCountingClassLoader() {
            super(CopyCountingClassLoader.class.getClassLoader());
        }

        /**
         * Loads a {@link CommandCopyCounter} in a class loader that reports every memory copy to
         * it.
         */
        @SuppressWarnings("unchecked")
        static IntFunction<Map<String, Long>> copies() {
            try {
                return (IntFunction<Map<String, Long>>) new CopyCountingClassLoader()
                        .loadClass(CommandCopyCounter.class.getName()).getConstructor()
                        .newInstance();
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
                visitMethodInsn(Opcodes.INVOKESTATIC,
                        Type.getInternalName(CommandCopyCounter.class),
                        "onCopy", "(Ljava/lang/Object;JJ)V", false);
            }
        }
    }
}
