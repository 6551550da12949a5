package io.quorate.benchmarks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ProcessClusterPlanTest {
    private static final String MIB_128 = "-Xmx134217728";

    private static Set<String> settings(final String text) {
        return text.lines().map(line -> line.replaceAll("\\s+", ""))
                .filter(line -> line.contains("=")
                        && !line.matches("(#|directory|bootstrap|security).*"))
                .collect(Collectors.toSet());
    }

    private static List<String> heap(final ProcessClusterPlan plan) {
        return plan.flags(Host.LOOPBACK).stream().filter(flag -> !flag.contains("HugePages"))
                .toList();
    }

    @Test
    void membersRunWithTheSettingsThatUsersAreShown() throws IOException {
        assertEquals(settings(Files.readString(Path.of("../examples/cluster-2.properties"))),
                settings(ProcessClusterPlan.ofExamples(3)
                        .memberFile(2, "bootstrap", id -> "localhost:900" + id)));
    }

    @Test
    void membersAndClientsHaveTheSameSettingsAndAddresses() {
        final ProcessClusterPlan plan = new ProcessClusterPlan(1).observers(1).set("a", "all");

        assertEquals(Set.of("cluster.id=1", "member.1=h1", "member.2=h2observer", "a=all"),
                settings(plan.clientFile(id -> "h" + id)));
        assertEquals(Set.of("cluster.id=1", "member.1=h1", "member.2=h2observer", "member.id=2",
                "join=true", "a=all"),
                settings(plan.memberFile(2, "join", id -> "h" + id)));
    }

    @Test
    void asMuchHeapIsTouchedAsIsAskedForAndAsMuchIsThereAsANodeNeeds() {
        assertEquals(List.of("-XX:+UseSerialGC", MIB_128), heap(new ProcessClusterPlan(3)));
        assertEquals(List.of("-XX:+UseSerialGC", MIB_128, "-Xms33554432", "-XX:+AlwaysPreTouch"),
                heap(new ProcessClusterPlan(3).touchedHeap(32 << 20)));
        assertEquals(List.of("-XX:+UseSerialGC", "-Xmx268435456", "-Xms268435456",
                "-XX:+AlwaysPreTouch"), heap(new ProcessClusterPlan(3).touchedHeap(256 << 20)));
        assertEquals(List.of(), heap(new ProcessClusterPlan(3).defaultHeap()));
    }
}
