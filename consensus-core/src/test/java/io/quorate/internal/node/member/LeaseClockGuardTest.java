package io.quorate.internal.node.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.node.member.NodeLauncher.LeaseClockGuard;
import io.quorate.node.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseClockGuardTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proc/cpuinfo | flags : fpu vmx lahf_lm        | false | 500
            proc/cpuinfo | flags : fpu hypervisor lahf_lm | false | 0
            proc/cpuinfo | flags : fpu hypervisor         | false | 0
            proc/cpuinfo | flags : fpu hypervisor         | true  | 500
            proc/cpuinfo | Features : fp asimd            | false | 0
            proc/self    | all else is hidden             | false | 0
            """)
    void aLeaderAsksForAPromiseOnlyOnProvenBareMetalOrOnTheOperatorsWord(final String file,
            final String text, final String isTrusted, final long promiseMs,
            @TempDir final Path root) throws IOException {
        Files.createDirectory(root.resolve("proc"));
        Files.writeString(root.resolve(file), text + "\n");
        final NodeConfig config = NodeConfig.builder().cluster(7).self(1).member(1, "")
                .transport("loopback").set("storage", "memory").set("promise", "500ms")
                .set("lease.trust-clock", isTrusted).build();

        assertEquals(TimeUnit.MILLISECONDS.toNanos(promiseMs),
                LeaseClockGuard.raftOf(config, root).promiseNs());
    }
}
