package io.quorate.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ClusterConfig;
import io.quorate.node.RaftNode;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class JmxMetricsTest {
    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();

    @Test
    void aMemberIsAnMBeanWithAnAttributeForEachMetricUntilItIsClosed() throws JMException {
        final ObjectName name = new ObjectName("io.quorate:type=Member,group=cluster 43,member=1");
        final ClusterConfig cluster = ClusterConfig.of(43, "").observer(2, "")
                .transport("loopback").storage("memory");
        try (RaftNode node = RaftNode.launch(cluster.node(1).bootstrap(true).build(),
                (index, command, offset, length, reply) -> 0);
                JmxMetrics jmx = JmxMetrics.register(node)) {
            final MBeanAttributeInfo[] attributes = server.getMBeanInfo(name).getAttributes();
            final List<String> names =
                    Stream.of(attributes).map(MBeanAttributeInfo::getName).toList();

            assertEquals(name, jmx.name());
            assertEquals(1.0, server.getAttribute(name, "Running"));
            assertTrue(names.containsAll(List.of("Term", "FollowerLag2", "SyncTimeSeconds",
                    "SyncTimeCount", "AppliedBytes", "BreakerTripsInFlight", "AnswersNotLeader")),
                    names::toString);
            assertEquals("counter", attributes[names.indexOf("Commits")].getDescriptor()
                    .getFieldValue("metricType"));
            assertEquals(names.size(),
                    server.getAttributes(name, names.toArray(String[]::new)).size());
            assertThrows(IllegalStateException.class, () -> JmxMetrics.register(node));
        }
        assertFalse(server.isRegistered(name));
    }
}
