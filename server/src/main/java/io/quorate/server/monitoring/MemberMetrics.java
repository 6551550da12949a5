package io.quorate.server.monitoring;

import io.quorate.Quorate;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeMetrics;
import io.quorate.node.RaftNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The answer to {@code /metrics}: the metrics of each group, and what only the process knows. The
 * member begins to sample times with the first call, so probes alone cost it nothing.
 */
final class MemberMetrics {
    private static final double NS_PER_SECOND = 1e9;
    private static final double MS_PER_SECOND = 1e3;

    private final List<RaftNode> groups;
    private final String version = Quorate.version();
    private final Map<String, String> ofProcess = new LinkedHashMap<>();
    private final DiskUseSampler disk;

    MemberMetrics(final NodeConfig config, final List<RaftNode> groups, final Executor threads) {
        this.groups = groups;
        ofProcess.put("group", "cluster " + config.clusterId());
        ofProcess.put("member", Integer.toString(config.memberId()));
        disk = new DiskUseSampler(() -> DiskUse.of(config), threads);
    }

    /** All metrics as they are now. */
    String text(final MetricsFormat format) {
        final MetricsPage page = new MetricsPage(format);
        final DiskUse use = disk.newest();
        addProcess(page, use);
        for (int shard = 0; shard < groups.size(); shard++) {
            addGroup(page, groups.get(shard), use.snapshotMs().get(shard));
        }
        return page.toString();
    }

    private void addProcess(final MetricsPage page, final DiskUse use) {
        final Map<String, String> build = new LinkedHashMap<>(ofProcess);
        build.put("version", version);
        page.gauge("quorate_build_info", "Always 1; shows the version of Quorate.", build, 1);
        page.gauge("quorate_disk_used_bytes", "The size of all files in the member's directory.",
                ofProcess, use.usedBytes());
        page.gauge("quorate_disk_free_bytes", "The free space on the member's file system.",
                ofProcess, use.freeBytes());
        page.gauge("quorate_disk_size_bytes", "The size of the member's file system.", ofProcess,
                use.sizeBytes());
    }

    /**
     * Adds one Raft group's metrics to the page.
     *
     * @param snapshotMs when the newest snapshot was written; null if there is none
     */
    private static void addGroup(final MetricsPage page, final RaftNode group,
            final Long snapshotMs) {
        final NodeMetrics metrics = group.metrics();
        final Map<String, String> labels = metrics.tags();
        metrics.list().forEach(metric -> page.add(metric, labels));
        page.gauge("quorate_cycle_age_seconds", "The time since the main loop last ran.", labels,
                HealthProbes.cycleAgeNs(group) / NS_PER_SECOND);
        page.gauge("quorate_snapshot_age_seconds", "The age of the newest snapshot; NaN if none.",
                labels, snapshotMs == null ? Double.NaN
                        : (System.currentTimeMillis() - snapshotMs) / MS_PER_SECOND);
        page.gauge("quorate_store_keys", "The number of keys in the store.", labels,
                (double) group.counters().get(NodeCounter.STATE_ITEMS));
        page.gauge("quorate_store_used_bytes", "The memory that the store uses.", labels,
                (double) group.counters().get(NodeCounter.STATE_BYTES));
        page.gauge("quorate_store_limit_bytes", "The store's memory limit, max-state.", labels,
                (double) group.counters().get(NodeCounter.STATE_LIMIT));
    }
}
