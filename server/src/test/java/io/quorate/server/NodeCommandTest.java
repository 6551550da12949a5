package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code quorate node} as a process of its own. */
@Tag("ci")
@Timeout(240)
class NodeCommandTest {
    private static final String STANDALONE = """
            cluster.id = 7
            member.id  = 1
            member.1   = localhost:9001
            transport  = loopback
            storage    = memory
            """;

    @TempDir
    Path directory;

    @Test
    void aMemberAloneLeadsAndStopsInPeaceWhenAskedTo() throws Exception {
        final Process node = start(STANDALONE);
        try (BufferedReader out = node.inputReader()) {
            assertTrue(out.readLine().endsWith(
                    "member 1 of cluster 7: standalone; loopback, memory, memory"));
            assertTrue(readUntil(out, "leader of term 1"));

            node.toHandle().destroy();

            assertTrue(readUntil(out, "stopped"));
            assertEquals(0, node.waitFor());
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void eachStartTellsTheDirectoryAndWhetherTheMembersFilesWereThere() throws Exception {
        final Path data = directory.resolve("data");
        final String settings = STANDALONE.replace("memory", "mapped") + """
                segment = 2MiB
                durability = page-cache
                bootstrap = true
                directory =\s""" + data + " # ours\n";
        for (final String found : List.of("found no member's files, so this member starts empty",
                "found this member's files")) {
            final Process node = start(settings);
            try (BufferedReader out = node.inputReader()) {
                assertTrue(readUntil(out, "directory " + data + ": " + found));
                node.toHandle().destroy();
                assertTrue(readUntil(out, "stopped"));
            } finally {
                node.destroyForcibly();
            }
        }
    }

    @Test
    void onlyTheFirstStartFoundsTheClusterEvenIfTheMemberHasWaitedBefore() throws Exception {
        final String settings = STANDALONE.replace("memory", "mapped")
                + "segment = 2MiB\ndirectory = ${here}/data\n";
        runUntil("instead, or restore a backup", settings);
        runUntil("leader of term 1", settings, "--found");

        final Process again = start(settings, "--found");
        assertTrue(readUntil(again.inputReader(), "start the member without --found"));
        assertEquals(2, again.waitFor());
        runUntil("leader of term 2", settings);
    }

    private void runUntil(final String end, final String settings, final String... options)
            throws Exception {
        final Process node = start(settings, options);
        try (BufferedReader out = node.inputReader()) {
            assertTrue(readUntil(out, end), end);
            node.toHandle().destroy();
            assertEquals(0, node.waitFor());
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void aContradictionEndsWithOneSentenceThatNamesFileKeyAndRemedy() throws Exception {
        final Process node = start(STANDALONE + "durability = fsync\n");

        assertTrue(node.waitFor(120, TimeUnit.SECONDS));

        assertEquals(2, node.exitValue());
        final List<String> said = node.inputReader().lines().toList();
        assertEquals(1, said.size(), said.toString());
        assertTrue(said.get(0).startsWith("quorate: " + directory.resolve("node.properties")
                + ": durability = fsync is not possible with storage = memory; set"), said.get(0));
    }

    @Test
    @Tag("long")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void aHangUpIsIgnored() throws Exception {
        final Process node = start(STANDALONE);
        try (BufferedReader out = node.inputReader()) {
            assertTrue(readUntil(out, "leader of term 1"));

            OperatedCluster.signal(node, "HUP");

            assertFalse(node.waitFor(500, TimeUnit.MILLISECONDS));
        } finally {
            node.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPortInUseHasAnExitCodeOfItsOwn(final boolean isUdp) throws Exception {
        final InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.find(1).get(0));
        try (NetworkChannel other = isUdp ? DatagramChannel.open() : ServerSocketChannel.open()) {
            other.bind(address);
            final Process node = start("cluster.id = 7\nstorage = memory\ndetector.link = tcp\n"
                    + "member.1 = 127.0.0.1:" + address.getPort());
            try {
                assertTrue(node.waitFor(120, TimeUnit.SECONDS));
                final List<String> said = node.inputReader().lines().toList();
                assertEquals(3, node.exitValue(), said.toString());
                assertTrue(said.getLast().contains("127.0.0.1:" + address.getPort()));
            } finally {
                node.destroyForcibly();
            }
        }
    }

    @Test
    void aMetricsPortInUseEndsWithTheSameCodeBeforeTheMemberStarts() throws Exception {
        try (NetworkChannel other = ServerSocketChannel.open()) {
            final int port = FreePorts.find(1).get(0);
            other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            final Process node = start(STANDALONE + "metrics.address = 127.0.0.1:" + port);
            try {
                assertTrue(node.waitFor(120, TimeUnit.SECONDS));
                final List<String> said = node.inputReader().lines().toList();
                assertEquals(3, node.exitValue(), said.toString());
                assertTrue(said.get(0).matches("\\d{4}-\\S+ INFO  Quorate \\d.*"), said.get(0));
                assertTrue(said.get(1).startsWith("quorate: metrics.address = "), said.get(1));
            } finally {
                node.destroyForcibly();
            }
        }
    }

    private static boolean readUntil(final BufferedReader out, final String end)
            throws IOException {
        String line = out.readLine();
        while (line != null && !line.endsWith(end)) {
            line = out.readLine();
        }
        return line != null;
    }

    private Process start(final String settings, final String... options) throws IOException {
        final Path file = Files.writeString(directory.resolve("node.properties"), settings);
        final List<String> words = new ArrayList<>(Run.command(List.of(), "node", file.toString()));
        words.addAll(List.of(options));
        return new ProcessBuilder(words).redirectErrorStream(true).start();
    }
}
