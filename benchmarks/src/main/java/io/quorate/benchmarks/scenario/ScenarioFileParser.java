package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.input.TomlTable;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Parses a scenario file, whose format is in examples/scenario.toml. Errors name the line and the
 * key, before anything runs.
 */
public final class ScenarioFileParser {
    private static final int VERSION = 1;
    private static final int NODES_MAX = 7;
    private static final int OBSERVERS_MAX = 10;
    private static final int HEAP_MIN = 16 << 20;
    private static final int RATE_MAX = 1_000_000;
    private static final int VALUE_MAX = 180;           // with its key in 256 bytes
    private static final long SECOND_NS = 1_000_000_000L;
    private static final Set<String> NAMES = Set.of("leader", "standby", "another", "observer");
    private static final Set<String> NOT_ITS_OWN = Set.of("cluster.id", "member.id", "directory",
            "bootstrap", "join", "threading", "seed");

    private final TomlTable top;
    private final TomlTable cluster;
    private int nodes;
    private int observers;
    private boolean isInMemory;
    private final Set<String> struck = new TreeSet<>();

    private ScenarioFileParser(final String where, final String text) {
        top = TomlTable.parse("a scenario", where, text);
        cluster = top.table("cluster");
    }

    /**
     * Parses the text of a scenario.
     *
     * @param name  the scenario's name, for folders and tables
     * @param where the prefix of error messages
     * @throws BadInputException if it is invalid, naming the line and the key
     */
    public static Scenario parse(final String name, final String where, final String text) {
        return new ScenarioFileParser(where, text).scenario(name);
    }

    private Scenario scenario(final String name) {
        if (top.number("version", VERSION, VERSION).isEmpty()) {
            throw top.wrong("version", "is missing; this Quorate reads version = " + VERSION);
        }
        final String title = top.text("title").orElse(name);
        final long lengthNs = positive(top, "length", 10 * SECOND_NS);
        nodes = cluster.number("nodes", 1, NODES_MAX).orElse(3);
        observers = cluster.number("observers", 0, OBSERVERS_MAX).orElse(0);
        final MemberJvmOptions jvm = new MemberJvmOptions(heapBytes(cluster), jvmFlags(cluster));
        final Map<String, String> settings = cluster.others();
        isInMemory = "memory".equals(settings.get("durability"));
        settings.putIfAbsent("durability", "page-cache");
        settings.putIfAbsent("max-command", "16KiB");
        settings.putIfAbsent("segment", "4MiB");
        final LoadPlan load = load(top.table("load"));
        final List<ScenarioStep> steps = steps(lengthNs);
        final ScenarioExpectations expected = new ScenarioExpectations(top.table("expect"),
                !settings.getOrDefault("shards", "1").equals("1"));
        top.requireNoMore();
        final Scenario scenario = new Scenario(name, title, nodes,
                observers, jvm, settings, load, lengthNs, steps, expected, Network.NONE);
        requireSound(scenario, settings);
        return scenario;
    }

    /** Validates each setting on its own, so that errors name a line, then their combination. */
    private void requireSound(final Scenario scenario, final Map<String, String> settings) {
        settings.forEach((key, value) -> {
            if (NOT_ITS_OWN.contains(key) || key.startsWith("member.")) {
                throw cluster.wrong(key, "is set by the scenario runner; leave it out");
            }
            try {
                NodeConfig.builder().set(key, value);
            } catch (final ConfigException e) {
                throw cluster.wrongAt(key, e.getMessage()
                        + "; [cluster] also accepts nodes, observers, touched-heap and jvm");
            }
        });
        try {
            scenario.config();
        } catch (final ConfigException e) {
            final String key = settings.keySet().stream()
                    .filter(each -> isPartOf(e, scenario, each)).findFirst().orElse("");
            throw cluster.wrongAt(key, e.getMessage());
        }
    }

    /** Whether the conflict goes away or changes when that key has its default. */
    private static boolean isPartOf(final ConfigException conflict, final Scenario scenario,
            final String key) {
        try {
            scenario.configWithout(key);
            return true;
        } catch (final ConfigException other) {
            return !other.getMessage().equals(conflict.getMessage());
        }
    }

    private static long positive(final TomlTable table, final String key, final long otherwise) {
        final long value = table.duration(key).orElse(otherwise);
        if (value <= 0) {
            throw table.wrong(key, "must be more than 0");
        }
        return value;
    }

    /**
     * Reads {@code touched-heap} in bytes. It must be whole MiB, as a JVM's heap has whole pages,
     * and either 0 or at least what a node needs.
     */
    private static int heapBytes(final TomlTable table) {
        final int bytes = table.size("touched-heap").orElse(0);
        if (bytes != 0 && bytes < HEAP_MIN || bytes % (1 << 20) != 0) {
            throw table.wrong("touched-heap", "must be a whole number of MiB from 16MiB to 2047MiB,"
                    + " or 0B to pre-touch nothing");
        }
        return bytes;
    }

    /**
     * Reads the members' JVM flags. The default turns off the C2 compiler, which takes cores from
     * the members and does not pay off in a short scenario.
     */
    private static List<String> jvmFlags(final TomlTable table) {
        final String words = table.text("jvm").orElse("-XX:TieredStopAtLevel=1");
        final List<String> flags = words.isBlank() ? List.of() : List.of(words.strip().split(" +"));
        for (final String flag : flags) {
            if (!flag.startsWith("-")) {
                throw table.wrong("jvm", "must be JVM flags separated by spaces, such as"
                        + " -XX:TieredStopAtLevel=1; " + flag + " is not a flag");
            }
        }
        return flags;
    }

    private static LoadPlan load(final TomlTable table) {
        final LoadPlan load = new LoadPlan(table.number("rate", 1, RATE_MAX).orElse(200),
                table.size("value").orElse(32), positive(table, "response-timeout", SECOND_NS),
                positive(table, "call-timeout", 30 * SECOND_NS),
                positive(table, "dead-timeout", SECOND_NS),
                positive(table, "pause", SECOND_NS / 100));
        if (load.valueBytes() < 8 || load.valueBytes() > VALUE_MAX) {
            throw table.wrong("value", "must be 8B to " + VALUE_MAX + "B");
        }
        table.requireNoMore();
        return load;
    }

    // ---- steps ----------------------------------------------------------------------------------

    private List<ScenarioStep> steps(final long lengthNs) {
        final List<ScenarioStep> steps = new ArrayList<>();
        for (final TomlTable table : top.tables("step")) {
            final ScenarioStep step = step(table);
            table.requireNoMore();
            if (step.atNs() >= lengthNs) {
                throw table.wrong("at", "must be before the end of the scenario, which has length"
                        + " = " + lengthNs / 1_000_000 + "ms");
            }
            if (!steps.isEmpty() && step.atNs() < steps.getLast().atNs()) {
                throw table.wrong("at", "is earlier than the previous step; put steps in order");
            }
            steps.add(step);
        }
        return steps;
    }

    private ScenarioStep step(final TomlTable table) {
        final long atNs = table.duration("at").orElseThrow(
                () -> table.wrong("at", "is missing: give a time, such as at = \"2s\""));
        final Optional<Fault> fault = table.text("fault").map(label -> fault(table, label));
        final Optional<String> mended = table.text("mend");
        final Optional<Integer> rate = table.number("rate", 1, RATE_MAX);
        if (Stream.of(fault, mended, rate).filter(Optional::isPresent).count() != 1) {
            throw table.wrongAt("at", "a step must have exactly one of the keys fault, mend and"
                    + " rate");
        }
        return fault.map(which -> strike(table, atNs, which))
                .or(() -> mended.map(target -> mend(table, atNs, target)))
                .orElseGet(() -> new ScenarioStep.Rate(atNs, rate.orElseThrow()));
    }

    /** Parses a fault's name. The error already begins with the key, so it is not added again. */
    private static Fault fault(final TomlTable table, final String label) {
        try {
            return Fault.ofLabel(label);
        } catch (final IllegalArgumentException e) {
            throw table.wrongAt("fault", e.getMessage());
        }
    }

    private ScenarioStep strike(final TomlTable table, final long atNs, final Fault fault) {
        try {
            fault.requirePossible(nodes + observers);
        } catch (final IllegalArgumentException e) {
            throw table.wrongAt("fault", e.getMessage());
        }
        if (fault.endsProcess() && isInMemory) {
            throw table.wrong("fault", fault.label() + " cannot be used with durability = memory,"
                    + " because the member would lose acknowledged writes; choose page-cache or"
                    + " fsync");
        }
        final List<String> targets = table.texts("target");
        if (targets.isEmpty()) {
            throw table.wrong("target", "is missing: name a member, such as target = \"leader\"");
        }
        targets.forEach(target -> requireTarget(table, "target", target));
        if (fault == Fault.TRANSFER && !targets.equals(List.of("leader"))) {
            throw table.wrong("target", "must be \"leader\" for fault transfer");
        }
        struck.addAll(targets);
        final FaultStrength usual = FaultStrength.usual(fault);
        final boolean hasTime = fault == Fault.CLOCK_STEP || fault == Fault.SLOW_NODE;
        return new ScenarioStep.Strike(atNs, fault, targets, table.duration("for").orElse(0L),
                new FaultStrength(hasTime ? positive(table, "by", usual.byNs()) : usual.byNs(),
                        fault == Fault.LOSSY_LINK ? table.share("share").orElse(usual.share())
                                : usual.share()));
    }

    private void requireTarget(final TomlTable table, final String key, final String target) {
        if (target.matches("\\d{1,3}")) {
            final int id = Integer.parseInt(target);
            if (id < 1 || id > nodes + observers) {
                throw table.wrong(key, "is member " + id + ", but the cluster only has members 1"
                        + " to " + (nodes + observers));
            }
            return;
        }
        if (!NAMES.contains(target)) {
            throw table.wrong(key, "\"" + target + "\" is not a member; did you mean "
                    + TypoSuggestion.to(target, NAMES)
                    + "? It may be leader, standby, another, observer or a member id");
        }
        final int voters = target.equals("standby") ? 2 : target.equals("another") ? 3 : 1;
        if (nodes < voters || target.equals("observer") && observers == 0) {
            throw table.wrong(key, "\"" + target + "\" does not exist in a cluster with nodes = "
                    + nodes + " and observers = " + observers);
        }
    }

    private ScenarioStep mend(final TomlTable table, final long atNs, final String target) {
        if (!target.equals(ScenarioStep.Mend.ALL) && !struck.contains(target)) {
            throw table.wrong("mend", "is \"" + target + "\", which is not the target of an earlier"
                    + " fault; valid values: all"
                    + (struck.isEmpty() ? "" : ", " + String.join(", ", struck)));
        }
        return new ScenarioStep.Mend(atNs, target);
    }
}
