package io.quorate.jmx;

import io.quorate.node.RaftNode;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Shows the metrics of a member in the platform's MBean server, as
 * {@code io.quorate:type=Member,group=cluster 1,member=2}, until it is closed. Any thread may call.
 * <pre>
 *   try (JmxMetrics jmx = JmxMetrics.register(node)) {
 * </pre>
 */
public final class JmxMetrics implements AutoCloseable {
    private final ObjectName name;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private JmxMetrics(final ObjectName name) {
        this.name = name;
    }

    /**
     * Registers the MBean of that member.
     *
     * @throws IllegalStateException if a member with the same group and id is registered
     */
    public static JmxMetrics register(final RaftNode node) {
        final StringBuilder text = new StringBuilder("io.quorate:type=Member");
        for (final Map.Entry<String, String> tag : node.metrics().tags().entrySet()) {
            final String value = tag.getValue();
            text.append(',').append(tag.getKey()).append('=')
                    .append(value.matches("[\\w .-]+") ? value : ObjectName.quote(value));
        }
        try {
            final ObjectName name = new ObjectName(text.toString());
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(new MetricsBean(node.metrics()), name);
            return new JmxMetrics(name);
        } catch (final InstanceAlreadyExistsException e) {
            throw new IllegalStateException(text + " is already registered; close the JmxMetrics"
                    + " of the earlier node first", e);
        } catch (final JMException e) {
            throw new IllegalStateException("cannot register " + text + ": " + e.getMessage(), e);
        }
    }

    /** The name of the MBean. */
    public ObjectName name() {
        return name;
    }

    /** Removes the MBean. Idempotent. */
    @Override
    public void close() {
        try {
            if (isClosed.compareAndSet(false, true)) {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
            }
        } catch (final JMException e) {
            // the application has removed it
        }
    }
}
