package io.quorate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.backup.BackupInfo;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.kv.KeyPage;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.NodeConfig;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.Remains;
import io.quorate.port.StorageInspection;
import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.security.PeerKey;
import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Public values do not change with the collections and arrays that they were made of. */
class CopiedArgumentsTest {
    private static List<Record> samples() {
        final NodeConfig config =
                ClusterConfig.of(1, "").transport("loopback").storage("memory").node(1).build();
        return List.of(config, config.wire(), config.limits(), config.roles(), config.ingress(),
                config.client(), config.transportSettings(), new KeyPage(List.of(), false),
                new BackupInfo(Instant.EPOCH, List.of()),
                new DetectorSettings(List.of(DetectorKind.values()), 1, 1, 1, 8, 1, 1, ""),
                new Explanation("", ClusterHealth.RED, List.of()),
                new Explanation.Finding(Explanation.Subject.LEADER, "", List.of()),
                new StorageInspection(0, 0, 0, 0, 0, 0, 0, "", List.of()),
                new Remains(0, 0, 0, List.of(), null, null, ""),
                MembershipChange.of(Configuration.ofVoters(List.of(1)), 1),
                new SecurityStatus(SecurityMode.OFF, SecurityMode.OFF, "", 0, List.of(), List.of(),
                        ""));
    }

    @Test
    void everyPublicRecordWithACollectionOrArrayHasASample() throws Exception {
        final List<Class<?>> missing = new ArrayList<>();
        for (final String name : ApiPageTest.listed()) {
            Stream.of(Class.forName(name, false, getClass().getClassLoader()).getNestMembers())
                    .filter(type -> type.isRecord() && Modifier.isPublic(type.getModifiers()))
                    .filter(type -> componentsOf(type).anyMatch(CopiedArgumentsTest::isMutable))
                    .forEach(missing::add);
        }
        samples().forEach(sample -> missing.remove(sample.getClass()));

        assertEquals(List.of(), missing);
    }

    @Test
    void aRecordCopiesItsCollections() throws ReflectiveOperationException {
        for (final Record sample : samples()) {
            final List<Object> arguments = new ArrayList<>();
            final List<Runnable> changes = new ArrayList<>();
            for (final RecordComponent component : sample.getClass().getRecordComponents()) {
                arguments.add(mutableCopy(component.getAccessor().invoke(sample), changes));
            }
            final Record made = sample.getClass()
                    .getConstructor(componentsOf(sample.getClass()).toArray(Class<?>[]::new))
                    .newInstance(arguments.toArray());

            changes.forEach(Runnable::run);

            assertEquals(sample, made);
        }
    }

    @Test
    void repliesAndKeysCopyTheirBytes() {
        final byte[] bytes = new byte[32];
        final Reply reply = Reply.of(Outcome.COMMITTED, 1, 1, bytes);
        final PeerKey key = PeerKey.of(bytes);

        bytes[0] = 1;

        assertArrayEquals(new byte[32], reply.bytes());
        assertArrayEquals(new byte[32], key.bytes());
    }

    private static Stream<Class<?>> componentsOf(final Class<?> type) {
        return Stream.of(type.getRecordComponents()).map(RecordComponent::getType);
    }

    private static boolean isMutable(final Class<?> type) {
        return type.isArray() || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    private static Object mutableCopy(final Object value, final List<Runnable> changes) {
        if (value instanceof Map<?, ?> map) {
            final Map<Object, Object> copy = new HashMap<>(map);
            changes.add(() -> copy.put("added", "later"));
            return copy;
        }
        if (value instanceof Collection<?> all) {
            final Collection<Object> copy =
                    all instanceof Set ? new HashSet<>(all) : new ArrayList<>(all);
            changes.add(() -> copy.add("added later"));
            return copy;
        }
        return value;
    }
}
