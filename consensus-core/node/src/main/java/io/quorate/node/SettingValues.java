package io.quorate.node;

import io.quorate.node.config.DefaultStorageChooser;
import io.quorate.node.config.DetectionSettings;
import io.quorate.node.config.DirectorySettingParser;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings.Range;
import io.quorate.node.config.Settings;
import io.quorate.port.Durability;
import io.quorate.session.SessionLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Parses the settings that a builder has collected, and fills in the defaults of the others. */
final class SettingValues {
    /** The default of {@code max-reply} for commands in a cluster that is not upgraded. */
    private static final int OLD_MAX_REPLY = 1024;

    private final Map<String, String> settings;

    /** Reads {@code settings} at each call, so it sees later changes. */
    SettingValues(final Map<String, String> settings) {
        this.settings = settings;
    }

    NodeConfig.Timing timing() {
        final Range timeout = get(Settings.ELECTION_TIMEOUT);
        return new NodeConfig.Timing(get(Settings.HEARTBEAT), timeout.minNs(), timeout.maxNs(),
                get(Settings.PROMISE), new NodeConfig.Leading(get(Settings.LEASE).intValue(),
                        get(Settings.STALENESS), get(Settings.PREFERENCE_HOLD),
                        get(Settings.TRUST_CLOCK)),
                DetectionSettings.read(this::get));
    }

    NodeConfig.Disk disk() {
        final boolean isUnspoken = get(Settings.STORAGE).equals(NodeConfig.Disk.MEMORY)
                && !settings.containsKey(Settings.DURABILITY.key());
        final Path directory = settings.containsKey(Settings.DIRECTORY.key())
                ? DirectorySettingParser.toPath(get(Settings.DIRECTORY)) : null;
        return new NodeConfig.Disk(settings.containsKey(Settings.STORAGE.key())
                ? get(Settings.STORAGE) : DefaultStorageChooser.of(directory), directory,
                isUnspoken ? Durability.MEMORY : get(Settings.DURABILITY),
                get(Settings.BOOTSTRAP), get(Settings.SEGMENT).intValue(),
                get(Settings.HEALTH_PROBE));
    }

    NodeConfig.Limits limits() {
        final int maxCommand = get(Settings.MAX_COMMAND).intValue();
        final boolean isReplySet = settings.containsKey(Settings.MAX_REPLY.key());
        final int oldMaxReply = isReplySet ? get(Settings.MAX_REPLY).intValue() : OLD_MAX_REPLY;
        return new NodeConfig.Limits(get(Settings.MAX_UNCOMMITTED).intValue(), maxCommand,
                isReplySet ? oldMaxReply : Math.max(oldMaxReply, maxCommand),
                new SessionLimits(get(Settings.SESSIONS).intValue(),
                        get(Settings.SESSION_WINDOW).intValue(),
                        TimeUnit.NANOSECONDS.toMillis(get(Settings.SESSION_TIMEOUT)),
                        get(Settings.SESSION_REPLIES).intValue(),
                        TimeUnit.NANOSECONDS.toMillis(get(Settings.LOCKS_MAX_TIMEOUT))),
                get(Settings.WRITES).equals(Settings.FORWARD),
                new AdmissionLimits(get(Settings.IN_FLIGHT), get(Settings.UNCOMMITTED),
                        get(Settings.BACKLOG), get(Settings.TOTAL),
                        get(Settings.HEAP).intValue()),
                settings.containsKey(Settings.HOLD.key()) ? get(Settings.HOLD) : List.of(),
                oldMaxReply, given(Settings.MAX_STATE, NodeConfig.Limits.usualMaxStateBytes()));
    }

    SnapshotPolicy snapshots() {
        final Optional<Long> entries = get(Settings.SNAPSHOT_ENTRIES);
        final Optional<Long> bytes = get(Settings.SNAPSHOT_BYTES);
        final Optional<Long> keep = get(Settings.SNAPSHOT_KEEP);
        final SnapshotPolicy auto = SnapshotPolicy.AUTO;
        return new SnapshotPolicy(entries.orElse(auto.entries()), bytes.orElse(auto.bytes()),
                get(Settings.SNAPSHOT_INTERVAL), keep.orElse(auto.keep()),
                new SnapshotPolicy.Scaling(entries.isEmpty(), bytes.isEmpty(), keep.isEmpty()));
    }

    HealthLimits health() {
        final Range timeout = get(Settings.ELECTION_TIMEOUT);
        final HealthLimits usual = HealthLimits.of(timeout.minNs(), timeout.maxNs());
        final long quietNs = given(Settings.HEALTH_QUIET, usual.quietNs());
        if (quietNs <= usual.delayNs()) {
            throw new ConfigException("health.quiet = " + Units.duration(quietNs)
                    + " must be longer than the shortest election timeout = "
                    + Units.duration(timeout.minNs())
                    + "; 10 times the longest is a good measure");
        }
        return new HealthLimits(given(Settings.HEALTH_DISK, usual.diskNs()),
                given(Settings.HEALTH_APPLY, usual.applyNs()),
                given(Settings.HEALTH_LOOP, usual.loopNs()), usual.delayNs(), quietNs,
                get(Settings.HEALTH_STAND_AFTER).intValue());
    }

    long given(final Setting<Long> setting, final long otherwise) {
        return settings.containsKey(setting.key()) ? get(setting) : otherwise;
    }

    <T> T get(final Setting<T> setting) {
        return setting.parse(settings.getOrDefault(setting.key(), setting.defaultText()));
    }
}
