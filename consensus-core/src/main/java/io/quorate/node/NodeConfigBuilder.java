package io.quorate.node;

import io.quorate.internal.node.config.Setting;
import io.quorate.internal.node.config.SettingValues;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.config.Settings.Range;
import io.quorate.internal.node.config.Units;
import io.quorate.port.Durability;
import io.quorate.security.Keyring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Collects settings and builds a {@link NodeConfig}. Settings from code and from a file have the
 * same defaults and the same checks. One thread at a time.
 */
public final class NodeConfigBuilder {
    private final Map<String, String> settings = new LinkedHashMap<>();
    private Keyring keyring;                             // null: read from the named files

    NodeConfigBuilder() {
    }

    /** A builder with the same settings, which changes independently of this one. */
    NodeConfigBuilder copy() {
        final NodeConfigBuilder copy = new NodeConfigBuilder();
        copy.settings.putAll(settings);
        copy.keyring = keyring;
        return copy;
    }

    /**
     * Sets a key as a file does.
     *
     * @throws ConfigException if there is no such key; {@link #build} checks the value
     */
    public NodeConfigBuilder set(final String key, final String value) {
        Settings.requireKnown(key);
        settings.put(key, value);
        return this;
    }

    private NodeConfigBuilder set(final Setting<?> setting, final String value) {
        return set(setting.key(), value);
    }

    /** Sets {@code cluster.id}. */
    public NodeConfigBuilder cluster(final long id) {
        return set(Settings.CLUSTER_ID, Long.toString(id));
    }

    /** Sets {@code member.id}: which of the members this node is. */
    public NodeConfigBuilder self(final int id) {
        return set(Settings.MEMBER_ID, Integer.toString(id));
    }

    /** Adds a member or changes its address, which may be empty if the transport needs none. */
    public NodeConfigBuilder member(final int id, final String address) {
        return set(Settings.MEMBER + id, address);
    }

    /** Adds a member that receives the log and never votes, or changes its address. */
    public NodeConfigBuilder observer(final int id, final String address) {
        return member(id, address + " " + Settings.OBSERVER);
    }

    /**
     * Sets {@code priority.N}: a member with a higher priority starts an election sooner; one with
     * 0 leads only if no other member can.
     */
    public NodeConfigBuilder priority(final int id, final int priority) {
        return set(Settings.PRIORITY + id, Integer.toString(priority));
    }

    /** Sets {@code join}. */
    public NodeConfigBuilder join(final boolean isJoining) {
        return set(Settings.JOIN, Boolean.toString(isJoining));
    }

    /** Sets {@code directory}. */
    public NodeConfigBuilder directory(final Path directory) {
        return set(Settings.DIRECTORY, directory.toString());
    }

    /** Sets {@code heartbeat}. */
    public NodeConfigBuilder heartbeat(final Duration interval) {
        return set(Settings.HEARTBEAT, Units.duration(interval.toNanos()));
    }

    /** Sets {@code election-timeout}. */
    public NodeConfigBuilder electionTimeout(final Duration min, final Duration max) {
        return set(Settings.ELECTION_TIMEOUT, new Range(min.toNanos(), max.toNanos()).toString());
    }

    /** Sets {@code storage} and {@code durability}, which belong together. */
    public NodeConfigBuilder storage(final String name, final Durability durability) {
        return storage(name).durability(durability);
    }

    /** Sets {@code storage}. */
    public NodeConfigBuilder storage(final String name) {
        return set(Settings.STORAGE, name);
    }

    /** Sets {@code durability}. */
    public NodeConfigBuilder durability(final Durability durability) {
        return set(Settings.DURABILITY, durability.label());
    }

    /** Sets {@code detector.link}. */
    public NodeConfigBuilder link(final Link link) {
        return set(Settings.LINK, link.label());
    }

    /** Sets {@code transport}. */
    public NodeConfigBuilder transport(final String name) {
        return set(Settings.TRANSPORT, name);
    }

    /** Sets {@code bootstrap}. */
    public NodeConfigBuilder bootstrap(final boolean isBootstrap) {
        return set(Settings.BOOTSTRAP, Boolean.toString(isBootstrap));
    }

    /** Sets {@code threading}. */
    public NodeConfigBuilder threading(final Threading threading) {
        return set(Settings.THREADING, threading.label());
    }

    /** Sets the keyring, which overrides {@code security} and all {@code security.*} settings. */
    public NodeConfigBuilder security(final Keyring keys) {
        keyring = keys;
        return this;
    }

    /**
     * Checks each setting and their combination.
     *
     * @throws ConfigException naming key and remedy
     */
    public NodeConfig build() {
        return new SettingValues(settings, keyring).node();
    }

    ClientConfig buildClient() {
        return new SettingValues(settings, keyring).client();
    }
}
