package io.quorate.results.host;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import tools.jackson.core.type.TypeReference;

/**
 * The machine, kernel and JVM that a run was measured on, in sections of named facts, captured by
 * the program itself from {@code /proc}, {@code /sys} and the JVM; no tool needs to be installed.
 *
 * <p>A fact that the host does not expose is {@value #UNKNOWN}; capturing never fails a run.
 *
 * @param sections facts by section and name, with the unit in the name ({@code total_bytes}).
 */
public record Environment(Map<String, Map<String, String>> sections) {
    /** The value of a fact that the host does not expose. */
    public static final String UNKNOWN = "unknown";

    private static final List<String> OF_PROCESSORS = List.of("model", "logical_count",
            "available_to_jvm", "cgroup_quota_cpus", "governor", "turbo", "smt");
    private static final String GOVERNORS = "powersave|performance|ondemand|conservative|schedutil";
    private static final double SAME_HARDWARE = 0.02;
    /** Further facts that the members' hosts of comparable runs have in common. */
    private static final List<List<String>> OF_HOSTS = List.of(List.of("jvm", "version"),
            List.of("log_directory", "file_system"), List.of("network", "interface"),
            List.of("network", "mtu_bytes"));

    /** Reads and describes this host. */
    public static Environment capture(final Path logDirectory) {
        return capture(logDirectory, Map.of());
    }

    /**
     * Reads and describes this host.
     *
     * @param logDirectory where the nodes will keep their logs; need not exist yet.
     * @param dependencies versions of the libraries in use, by name.
     */
    public static Environment capture(
            final Path logDirectory, final Map<String, String> dependencies) {
        return capture(new ProcFileReader(Path.of("/")), logDirectory, dependencies);
    }

    /** Describes this host as one that runs a member, without the settings of this JVM. */
    public static Environment captureHost(final Path logDirectory) {
        final Environment all = capture(logDirectory);
        all.sections.remove("dependencies");
        all.sections.get("jvm").keySet().retainAll(List.of("vendor", "name", "version", "build"));
        return all;
    }

    static Environment capture(
            final ProcFileReader files, final Path logDirectory,
            final Map<String, String> dependencies) {
        final HostFacts host = new HostFacts(files);
        final Map<String, Map<String, String>> sections = new LinkedHashMap<>();
        sections.put("host", host.host());
        sections.put("cpu", host.cpu());
        sections.put("kernel", host.kernel());
        sections.put("memory", host.memory());
        sections.put("network", host.network());
        sections.put("log_directory", HostFacts.logDirectory(logDirectory));
        sections.put("jvm", captureJvm());
        sections.put("dependencies", new TreeMap<>(dependencies));
        sections.put("load", load(files));
        return new Environment(sections);
    }

    /** How busy the host was just before the run. */
    private static Map<String, String> load(final ProcFileReader files) {
        final Map<String, String> load = new TreeMap<>();
        load.put("average", files.line("proc/loadavg").orElse(UNKNOWN));
        for (final String resource : new String[] {"cpu", "io", "memory"}) {
            load.put("pressure_" + resource,
                    files.line("proc/pressure/" + resource).orElse(UNKNOWN));
        }
        return load;
    }

    /** One fact, {@value #UNKNOWN} if it was not captured. */
    public String fact(final String section, final String name) {
        return sections.getOrDefault(section, Map.of()).getOrDefault(name, UNKNOWN);
    }

    /** Returns a copy that also has the members' hosts, in sections like {@code host_1.cpu}. */
    public Environment withHosts(final List<Environment> hosts) {
        final Map<String, Map<String, String>> all = new LinkedHashMap<>(sections);
        for (int i = 0; i < hosts.size(); i++) {
            final String prefix = prefix(i + 1);
            hosts.get(i).sections.forEach((section, facts) -> all.put(prefix + section, facts));
        }
        return new Environment(all);
    }

    private static String prefix(final int member) {
        return "host_" + member + ".";
    }

    /** Returns the hosts of the members, in their order; empty if they ran on this machine. */
    public List<Environment> hosts() {
        return IntStream.iterate(1, member -> sections.containsKey(prefix(member) + "host"),
                member -> member + 1).mapToObj(member -> below(prefix(member))).toList();
    }

    private Environment below(final String prefix) {
        final Map<String, Map<String, String>> own = new LinkedHashMap<>();
        sections.forEach((section, facts) -> {
            if (section.startsWith(prefix)) {
                own.put(section.substring(prefix.length()), facts);
            }
        });
        return new Environment(own);
    }

    /** Returns a warning, without a full stop, if the {@link #hosts} are not separate machines. */
    public Optional<String> sharedKernelWarning() {
        final List<Environment> all = Stream.concat(Stream.of(this), hosts().stream()).toList();
        return all.stream().anyMatch(one -> all.stream().filter(one::hasKernelOf).count() > 1)
                ? Optional.of("some of the hosts share a kernel with each other or with the client,"
                        + " so they are not separate machines")
                : Optional.empty();
    }

    /** Returns whether both were captured on one running kernel. */
    public boolean hasKernelOf(final Environment other) {
        return !fact("host", "boot_id").equals(UNKNOWN)
                && fact("host", "boot_id").equals(other.fact("host", "boot_id"));
    }

    /** Returns whether both are known to have been captured on different running kernels. */
    public boolean hasOtherBootThan(final Environment other) {
        return hasKernelOf(this) && other.hasKernelOf(other) && !hasKernelOf(other);
    }

    /**
     * Returns a clause for each difference between the processors or the operating systems of run
     * A, this one, and B. Runs of earlier releases do not name their system.
     */
    public List<String> processorDifferences(final Environment b) {
        final boolean areNamed =
                Stream.of(this, b).noneMatch(each -> each.fact("host", "system").equals(UNKNOWN));
        return Stream.of(areNamed ? difference(b, "host", "system") : Stream.<String>of(),
                OF_PROCESSORS.stream().flatMap(name -> difference(b, "cpu", name)),
                hardwareDifferences(b)).flatMap(differences -> differences).toList();
    }

    /**
     * Tells apart clones of one image, which share their name. Both facts vary a little from boot
     * to boot, and the frequency says nothing where a governor changes it.
     */
    private Stream<String> hardwareDifferences(final Environment b) {
        final boolean isScaled = fact("cpu", "governor").matches(GOVERNORS);
        return hasKernelOf(b) ? Stream.of() : Stream.concat(
                isScaled ? Stream.of() : clearDifference(b, "cpu", "nominal_mhz"),
                clearDifference(b, "memory", "total_bytes"));
    }

    private Stream<String> clearDifference(final Environment b, final String section,
            final String name) {
        final List<Double> both = Stream.of(fact(section, name), b.fact(section, name))
                .filter(fact -> fact.matches("\\d+(\\.\\d+)?")).map(Double::valueOf).toList();
        return both.size() == 2 && Math.abs(both.get(0) / both.get(1) - 1) > SAME_HARDWARE
                ? difference(b, section, name) : Stream.of();
    }

    private Stream<String> difference(final Environment b, final String section,
            final String name) {
        return fact(section, name).equals(b.fact(section, name)) ? Stream.of()
                : Stream.of("A had " + section + " " + name + " '" + fact(section, name)
                        + "' and B had '" + b.fact(section, name) + "'");
    }

    /** Returns a clause for each difference between the members' hosts of runs A and B. */
    public static List<String> hostDifferences(final List<Environment> a,
            final List<Environment> b) {
        if (a.size() != b.size()) {
            return List.of("A had " + a.size() + " hosts in --hosts and B had " + b.size());
        }
        return IntStream.range(0, a.size()).boxed().flatMap(i -> a.get(i).asHostOf(b.get(i))
                .map(difference -> "for member " + (i + 1) + ", " + difference)).toList();
    }

    /** The name alone decides, because the containers of one machine share their boot id. */
    private Stream<String> asHostOf(final Environment b) {
        return Stream.of(difference(b, "host", "name"), processorDifferences(b).stream(),
                OF_HOSTS.stream().flatMap(key -> difference(b, key.get(0), key.get(1))))
                .flatMap(differences -> differences);
    }

    /** Describes the processors, the Java and the log's file system in one line. */
    public String summary() {
        return fact("cpu", "model") + ", " + fact("cpu", "logical_count") + " processors, Java "
                + fact("jvm", "version") + ", log on " + fact("log_directory", "file_system");
    }

    /** Formats all facts as aligned text, one section after another. */
    public String text() {
        final StringBuilder text = new StringBuilder();
        sections.forEach((section, facts) -> {
            final int width = facts.keySet().stream().mapToInt(String::length).max().orElse(0);
            text.append(section).append('\n');
            facts.forEach((name, fact) -> text.append("  ").append(name)
                    .append(" ".repeat(width - name.length() + 2)).append(fact).append('\n'));
        });
        return text.toString();
    }

    /** Writes {@code env.json} and {@code env.txt}. */
    public void write(final Path directory) {
        Json.write(directory.resolve("env.json"), sections);
        AtomicFileWriter.replace(directory.resolve("env.txt"), text());
    }

    public static Environment read(final Path directory) {
        return new Environment(
                Json.read(directory.resolve("env.json"), new TypeReference<>() {}));
    }

    /** Describes this JVM and how it was started, in its own words. */
    private static Map<String, String> captureJvm() {
        final RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        final MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        final Map<String, String> jvm = new TreeMap<>();
        jvm.put("vendor", runtime.getVmVendor());
        jvm.put("name", runtime.getVmName());
        jvm.put("version", System.getProperty("java.version"));
        jvm.put("build", runtime.getVmVersion());
        jvm.put("arguments", String.join(" ", runtime.getInputArguments()));
        jvm.put("flags_set", flagsSet());
        jvm.put("gc", collector());
        jvm.put("heap_initial_bytes", Long.toString(heap.getInit()));
        jvm.put("heap_max_bytes", Long.toString(heap.getMax()));
        return jvm;
    }

    private static String collector() {
        final List<String> beans = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .map(GarbageCollectorMXBean::getName)
                .toList();
        return beans.isEmpty() ? Environment.UNKNOWN : collector(beans);
    }

    /** The collector's usual name, such as G1 for {@code G1 Young Generation}. */
    static String collector(final List<String> beans) {
        final String first = beans.get(0);
        final int blank = first.indexOf(' ');
        return switch (blank < 0 ? first : first.substring(0, blank)) {
            case "PS" -> "Parallel";
            case "Copy", "MarkSweepCompact" -> "Serial";
            case "G1", "ZGC", "Shenandoah", "Epsilon" -> first.substring(0, blank);
            default -> String.join(", ", beans);
        };
    }

    /** Every flag that differs from its default, the ergonomic ones too: {@code jcmd VM.flags}. */
    private static String flagsSet() {
        try {
            final Object flags = ManagementFactory.getPlatformMBeanServer().invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "vmFlags",
                    new Object[] {new String[0]},
                    new String[] {String[].class.getName()});
            return flags.toString().strip();
        } catch (final JMException e) {
            return Environment.UNKNOWN;     // not a HotSpot
        }
    }
}
