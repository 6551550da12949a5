package io.quorate.peers;

import io.quorate.peers.adapter.ElectionTiming;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Peers that are not part of Quorate: from jars of users, and programs that speak the protocol of
 * {@link LineProtocolPeer}. A fork gets them through its class path and system properties.
 */
final class UserSuppliedPeers {
    private static final String PROGRAM = "quorate.peer.";
    private static final String NAME = "[a-z0-9][a-z0-9-]*";

    private final List<PeerKind> kinds;
    private final List<Path> jars;
    private final List<String> programs;

    private UserSuppliedPeers(final List<PeerKind> kinds, final List<Path> jars,
            final List<String> programs) {
        this.kinds = List.copyOf(kinds);
        this.jars = List.copyOf(jars);
        this.programs = List.copyOf(programs);
    }

    /**
     * Loads the systems in these jars, and those that these programs run.
     *
     * @param programs each as {@code NAME=COMMAND WORDS...}
     * @throws IllegalArgumentException if one cannot be used; the message says why
     */
    static UserSuppliedPeers of(final List<Path> jars, final List<String> programs) {
        final List<PeerKind> kinds = new ArrayList<>();
        for (final Path jar : jars) {
            kinds.addAll(in(jar));
        }
        for (final String program : programs) {
            final int equals = program.indexOf('=');
            if (equals < 0 || program.substring(equals + 1).isBlank()) {
                throw new IllegalArgumentException("'" + program + "' must be NAME=COMMAND, such as"
                        + " mine=./mine.py");
            }
            kinds.add(program(program.substring(0, equals), program.substring(equals + 1)));
        }
        for (final PeerKind kind : kinds) {
            if (PeerKind.builtIn(kind.label()).isPresent()
                    || Collections.frequency(kinds, kind) > 1) {
                throw new IllegalArgumentException("a peer named '" + kind + "' already exists;"
                        + " give yours another name");
            }
        }
        return new UserSuppliedPeers(kinds, jars, programs);
    }

    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private static List<PeerKind> in(final Path jar) {
        if (!Files.isRegularFile(jar)) {
            throw new IllegalArgumentException("there is no file " + jar);
        }
        try {
            final URL[] urls = {jar.toUri().toURL()};
            // Never closed: the classes are used for as long as this command runs.
            final ClassLoader loader =
                    new URLClassLoader(urls, UserSuppliedPeers.class.getClassLoader());
            final List<PeerKind> found = ServiceLoader.load(PeerProvider.class, loader).stream()
                    .filter(provider -> provider.type().getClassLoader() == loader)
                    .map(provider -> kind(provider.get())).toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException(jar + " does not declare a peer; its file"
                        + " META-INF/services/" + PeerProvider.class.getName()
                        + " must name a class");
            }
            return found;
        } catch (final MalformedURLException | ServiceConfigurationError | LinkageError e) {
            throw new IllegalArgumentException(jar + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static PeerKind kind(final PeerProvider provider) {
        return PeerKind.external(checked(provider.name()), provider.way(), provider::hindrance,
                new ElectionTiming(provider.lowestHeartbeatMs(),
                        provider.lowestElectionTimeoutMs()),
                setup -> provider.start(PeerConfig.of(setup)));
    }

    private static PeerKind program(final String name, final String command) {
        return PeerKind.external(checked(name), PeerKind.Way.DEPLOYED, durability -> "",
                new ElectionTiming(10, 100),
                config -> new LineProtocolPeer(List.of(command.strip().split("\\s+")), config));
    }

    private static String checked(final String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException("'" + name + "' is not a valid peer name; use"
                    + " lower-case letters, digits and dashes");
        }
        return name;
    }

    /** All external systems. */
    List<PeerKind> kinds() {
        return kinds;
    }

    /**
     * Returns the users' jars or, for a program, its first argument that names a file, and the next
     * too if that may be an interpreter's script. Others may name files that the program writes.
     */
    List<Path> codeOf(final String peer) {
        return programs.stream().filter(each -> each.startsWith(peer + "=")).map(program -> {
            final List<Path> files = Stream
                    .of(program.substring(program.indexOf('=') + 1).split("\\s+", -1))
                    .map(File::new).filter(File::isFile).map(File::toPath).toList();
            return files.stream().limit(!files.isEmpty() && files.get(0).getFileName().toString()
                    .matches("(env|java|node|perl|python|ruby|[a-z]*sh)[0-9.]*") ? 2 : 1).toList();
        }).findFirst().orElse(jars);
    }

    /** The class path of a fork. */
    String classPath() {
        return System.getProperty("java.class.path")
                + jars.stream().map(jar -> File.pathSeparator + jar.toAbsolutePath())
                        .collect(Collectors.joining());
    }

    /** Returns the JVM flags that pass the external programs to a fork. */
    List<String> flags() {
        return programs.stream().map(program -> "-D" + PROGRAM + program).toList();
    }

    /** Finds the named peer in this fork's system properties or on its class path. */
    static PeerKind ofThisJvm(final String name) {
        final String command = System.getProperty(PROGRAM + name);
        if (command != null) {
            return program(name, command);
        }
        return ServiceLoader.load(PeerProvider.class).stream().map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals(name)).findFirst()
                .map(UserSuppliedPeers::kind).orElseThrow(() -> new IllegalArgumentException(
                        "there is no peer '" + name + "'"));
    }
}
