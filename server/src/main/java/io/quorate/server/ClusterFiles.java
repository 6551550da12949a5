package io.quorate.server;

import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.Right;
import io.quorate.security.TrustedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folders of a new cluster: one for each member, and one for a client. */
final class ClusterFiles {
    private static final Set<String> OF_EACH = Set.of("member.id", "security.key", "security.keys");
    private static final Set<String> OF_MEMBERS_ONLY = Set.of("directory", "metrics.address");

    private final Path folder;
    private final int members;
    private final Map<String, String> settings = new LinkedHashMap<>();

    /** @throws ConfigException if a member would refuse these addresses or settings */
    ClusterFiles(final Path folder, final List<String> addresses, final Map<String, String> given) {
        this.folder = folder;
        members = addresses.size();
        settings.put("cluster.id", Integer.toString(new SecureRandom().nextInt(1, 1_000_000_000)));
        for (int id = 1; id <= members; id++) {
            settings.put("member." + id, addresses.get(id - 1));
        }
        settings.put("transport.tcp.port-offset", Integer.toString(TcpSettings.USUAL_OFFSET));
        settings.put("directory", "${here}/data");
        given.forEach(this::set);
        check();
    }

    private void set(final String key, final String value) {
        if (OF_EACH.contains(key.strip()) || key.strip().matches("member\\.\\d+")) {
            throw new ConfigException("--set " + key + " is not possible, because init writes it");
        }
        if (key.strip().matches("bootstrap|join")) {
            throw new ConfigException("--set " + key + " is not possible; start the members, and"
                    + " run \"found\" once");
        }
        settings.put(key.strip(), value.strip());
    }

    private void check() {
        final NodeConfigBuilder builder = NodeConfig.builder().self(1).security(Keyring.OFF);
        settings.forEach(builder::set);
        final NodeConfig config = builder.build();
        final List<String> addresses = config.members().stream().map(Peer::address).toList();
        requireReachable(addresses);
        for (final String address : addresses) {
            final String ofClients = TcpSettings.of(config.wire().options()).addressOf(address);
            if (!ofClients.equals(address) && addresses.contains(ofClients)) {
                throw new ConfigException("the member at " + address + " serves its clients at "
                        + ofClients + ", so no member can have that address; choose another port");
            }
        }
    }

    private void requireReachable(final List<String> addresses) {
        final List<String> hosts = addresses.stream().map(Address::hostOf).toList();
        final boolean isRemote = !hosts.stream().allMatch(Address::isLoopback);
        for (int id = 1; id <= members; id++) {
            final String host = hosts.get(id - 1);
            if (host.matches("[0.:\\[\\]]*") || isRemote && Address.isLoopback(host)) {
                throw new ConfigException("the others cannot reach member " + id + " at "
                        + addresses.get(id - 1) + "; give each member's host:port as they know it,"
                        + " with spaces between the members");
            }
            if (settings.containsKey("metrics.address") && hosts.indexOf(host) != id - 1) {
                throw new ConfigException("several members run on " + host + ", so they cannot"
                        + " share a metrics.address; add one to each member's file afterwards");
            }
        }
    }

    Path ofMember(final int id) {
        return folder.resolve("member-" + id, "member.properties");
    }

    Path ofClient() {
        return folder.resolve("client", "client.properties");
    }

    /** Creates the folder, which must not exist, with new keys. */
    void write() throws IOException {
        final List<OwnKey> keys = Stream.generate(OwnKey::generate).limit(members + 1L).toList();
        final List<TrustedKey> lines = new ArrayList<>();
        for (int id = 1; id <= members; id++) {
            lines.add(TrustedKey.member(keys.get(id).publicKey(), "member" + id, id));
        }
        lines.add(TrustedKey.client(keys.getFirst().publicKey(), "admin", Right.ADMIN));
        Files.createDirectories(folder.toAbsolutePath().getParent());
        Files.createDirectory(folder);
        for (int id = 1; id <= members; id++) {
            write(ofMember(id), "member.id = " + id + "\n" + text(Set.of()), "member.key",
                    keys.get(id), KeyList.of(lines));
        }
        write(ofClient(), text(OF_MEMBERS_ONLY), "client.key", keys.getFirst(), KeyList.of(lines));
    }

    private String text(final Set<String> omitted) {
        return settings.entrySet().stream().filter(line -> !omitted.contains(line.getKey()))
                .map(line -> line.getKey() + " = "
                        + line.getValue().replace("\\", "\\\\") + "\n")
                .collect(Collectors.joining());
    }

    private static void write(final Path file, final String lines, final String keyName,
            final OwnKey key, final KeyList list) throws IOException {
        Files.createDirectory(file.getParent());
        key.store(file.resolveSibling(keyName));
        Files.writeString(file.resolveSibling("keys"), list.toString());
        Files.writeString(file, "# docs/reference/settings.md describes every setting. ${here} is"
                + " this file's folder.\n" + lines + "security.key = ${here}/" + keyName
                + "\nsecurity.keys = ${here}/keys\n");
    }
}
