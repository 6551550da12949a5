package io.quorate.results.host;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the machine and its kernel are, as far as they affect a measurement. */
final class HostFacts {
    private static final List<String> SOCKET_LIMITS =
            List.of("rmem_max", "rmem_default", "wmem_max", "wmem_default");
    private static final Pattern VIRTUAL_PRODUCT = Pattern.compile("QEMU|KVM|VMware|Virtual|Xen"
            + "|Parallels|OpenStack|Cloud Hypervisor|Google Compute Engine|Amazon EC2"
            + "|Alibaba Cloud|Hetzner vServer|DigitalOcean|BHYVE");
    private static final Pattern RENTED_METAL = Pattern.compile("\\.metal");

    private final ProcFileReader files;

    HostFacts(final ProcFileReader files) {
        this.files = files;
    }

    Map<String, String> host() {
        final Map<String, String> host = new TreeMap<>();
        host.put("name", hostName());
        put(host, "boot_id", files.line("proc/sys/kernel/random/boot_id"));
        host.put("hypervisor", hasHypervisor(files) ? "yes" : "none seen");
        put(host, "product", files.line("sys/class/dmi/id/product_name"));
        put(host, "architecture", Optional.of(System.getProperty("os.arch")));
        host.put("system", System.getProperty("os.name"));
        return host;
    }

    String hostName() {
        return files.line("proc/sys/kernel/hostname").orElseGet(() -> {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (final UnknownHostException e) {
                return Environment.UNKNOWN;
            }
        });
    }

    Map<String, String> cpu() {
        final Map<String, String> cpu = new TreeMap<>();
        put(cpu, "model", files.field("proc/cpuinfo", "model name").or(this::armModel)
                .or(HostFacts::modelOutsideLinux));
        cpu.put("logical_count", Long.toString(logicalCount()));
        cpu.put("available_to_jvm", Integer.toString(Runtime.getRuntime().availableProcessors()));
        put(cpu, "nominal_mhz", files.field("proc/cpuinfo", "cpu MHz"));
        final String cpufreq = "sys/devices/system/cpu/cpu0/cpufreq/";
        cpu.put("governor", files.line(cpufreq + "scaling_governor").orElse(notExposed()));
        cpu.put("turbo", turbo());
        final Optional<Long> smt = files.number("sys/devices/system/cpu/smt/active");
        cpu.put("smt", onOff(smt).orElse(notExposed()));
        final var quota = new CgroupCpuQuota(files).cpuQuota();
        cpu.put("cgroup_quota_cpus", quota.isEmpty()
                ? "none" : String.format(Locale.ROOT, "%.2f", quota.getAsDouble()));
        return cpu;
    }

    /** Linux on arm64 has no name for a processor, only the numbers of its maker and its cores. */
    private Optional<String> armModel() {
        return files.field("proc/cpuinfo", "CPU implementer").map(maker -> "Arm implementer "
                + maker + ", part " + String.join(" and ",
                        files.fields("proc/cpuinfo", "CPU part").distinct().toList()));
    }

    /** Windows has the model in a variable, and macOS in a setting of its kernel. */
    private static Optional<String> modelOutsideLinux() {
        if (!System.getProperty("os.name").startsWith("Mac")) {
            return Optional.ofNullable(System.getenv("PROCESSOR_IDENTIFIER"));
        }
        try (BufferedReader answer =
                new ProcessBuilder("/usr/sbin/sysctl", "-n", "machdep.cpu.brand_string").start()
                        .inputReader(StandardCharsets.UTF_8)) {
            return Optional.ofNullable(answer.readLine());
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    Map<String, String> kernel() {
        final Map<String, String> kernel = new TreeMap<>();
        put(kernel, "release", files.line("proc/sys/kernel/osrelease")
                .or(() -> Optional.of(System.getProperty("os.version"))));
        put(kernel, "version", files.line("proc/sys/kernel/version"));
        put(kernel, "command_line", files.line("proc/cmdline"));
        put(kernel, "clocksource",
                files.line("sys/devices/system/clocksource/clocksource0/current_clocksource"));
        put(kernel, "transparent_huge_pages",
                files.line("sys/kernel/mm/transparent_hugepage/enabled").map(HostFacts::chosen));
        return kernel;
    }

    Map<String, String> memory() {
        final Map<String, String> memory = new TreeMap<>();
        put(memory, "total_bytes", memInfo("MemTotal"));
        put(memory, "available_bytes", memInfo("MemAvailable"));
        put(memory, "swap_total_bytes", memInfo("SwapTotal"));
        put(memory, "dev_shm_bytes", devShmBytes());
        return memory;
    }

    Map<String, String> network() {
        final Map<String, String> network = new TreeMap<>();
        for (final String limit : SOCKET_LIMITS) {
            put(network, limit + "_bytes", files.line("proc/sys/net/core/" + limit));
        }
        return network;
    }

    /**
     * Describes the storage under a node's log directory, as a RAM disk hides the costs of a real
     * disk.
     */
    static Map<String, String> logDirectory(final Path directory) {
        final Map<String, String> facts = new TreeMap<>();
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        facts.put("path", directory.toAbsolutePath().toString());
        try {
            final FileStore store = Files.getFileStore(existing);
            facts.put("file_system", store.type());
            facts.put("device", store.name());
            facts.put("usable_bytes", Long.toString(store.getUsableSpace()));
        } catch (final IOException e) {
            facts.put("file_system", Environment.UNKNOWN);
        }
        return facts;
    }

    private String notExposed() {
        return hasHypervisor(files) ? "not exposed (VM)" : "not exposed";
    }

    private long logicalCount() {
        final long counted = files.lines("proc/cpuinfo").stream()
                .filter(line -> line.startsWith("processor"))
                .count();
        return counted > 0 ? counted : Runtime.getRuntime().availableProcessors();
    }

    private String turbo() {
        final Optional<Long> noTurbo = files.number("sys/devices/system/cpu/intel_pstate/no_turbo");
        return onOff(noTurbo.map(off -> 1 - off))
                .or(() -> onOff(files.number("sys/devices/system/cpu/cpufreq/boost")))
                .orElse(notExposed());
    }

    private static Optional<String> onOff(final Optional<Long> flag) {
        return flag.map(value -> value == 0 ? "off" : "on");
    }

    /** The value in brackets of a line such as {@code always [madvise] never}. */
    private static String chosen(final String line) {
        final int from = line.indexOf('[');
        final int to = line.indexOf(']');
        return from >= 0 && to > from ? line.substring(from + 1, to) : line;
    }

    private Optional<String> memInfo(final String key) {
        return files.field("proc/meminfo", key)
                .map(value -> value.replace(" kB", ""))
                .flatMap(ProcFileReader::wholeNumber)
                .map(kib -> Long.toString(kib * 1024));
    }

    private static Optional<String> devShmBytes() {
        try {
            final FileStore shm = Files.getFileStore(Path.of("/dev/shm"));
            return Optional.of(Long.toString(shm.getTotalSpace()));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    private static void put(
            final Map<String, String> facts, final String key, final Optional<String> value) {
        facts.put(key, value.orElse(Environment.UNKNOWN));
    }

    /**
     * Looks for signs of a virtual machine. An x86 processor has a flag for it. On arm64 only the
     * firmware shows it: by the names in its DMI tables, or by its device tree.
     */
    private static boolean hasHypervisor(final ProcFileReader files) {
        return files.exists("sys/hypervisor/type") || files.field("proc/cpuinfo", "flags")
                .map(flags -> (" " + flags + " ").contains(" hypervisor "))
                .orElseGet(() -> isVirtualInDmi(files) || isVirtualInDeviceTree(files));
    }

    private static boolean isVirtualInDmi(final ProcFileReader files) {
        final String product = files.line("sys/class/dmi/id/sys_vendor").orElse("") + " "
                + files.line("sys/class/dmi/id/product_name").orElse("");
        return VIRTUAL_PRODUCT.matcher(product).find() && !RENTED_METAL.matcher(product).find();
    }

    /**
     * Whether the device tree names a virtual board, as those of QEMU, Firecracker and crosvm do.
     */
    private static boolean isVirtualInDeviceTree(final ProcFileReader files) {
        return files.exists("sys/firmware/devicetree/base/hypervisor")
                || files.line("sys/firmware/devicetree/base/compatible").orElse("")
                        .contains("dummy-virt");
    }

    /**
     * How much processor a container may use: the tightest quota from our own group up to the root.
     */
    static final class CgroupCpuQuota {
        private static final String V2 = "sys/fs/cgroup";
        private static final String V1 = "sys/fs/cgroup/cpu";

        private final ProcFileReader files;

        CgroupCpuQuota(final ProcFileReader files) {
            this.files = files;
        }

        /** The quota in processors, such as 1.5; empty if there is no limit. */
        OptionalDouble cpuQuota() {
            return Stream.concat(
                    groups("").map(group -> V2 + group).map(this::quotaV2),
                    groups("cpu").map(group -> V1 + group).map(this::quotaV1))
                    .flatMap(Optional::stream)
                    .mapToDouble(Double::doubleValue)
                    .min();
        }

        /**
         * Returns this process's cgroup and its ancestors, such as {@code /a/b}, {@code /a} and the
         * root as an empty string.
         */
        private Stream<String> groups(final String controller) {
            return files.lines("proc/self/cgroup").stream()
                    .map(line -> line.split(":", 3))
                    .filter(parts -> parts.length == 3 && isOf(controller, parts[1]))
                    .map(parts -> parts[2].replaceFirst("/$", ""))
                    .flatMap(group -> Stream.iterate(group, at -> at != null,
                            CgroupCpuQuota::parent));
        }

        private static boolean isOf(final String controller, final String controllers) {
            return Stream.of(controllers.split(",", -1)).anyMatch(controller::equals);
        }

        private static String parent(final String group) {
            return group.isEmpty() ? null : group.substring(0, Math.max(0, group.lastIndexOf('/')));
        }

        /**
         * Reads a cgroup v2 quota from {@code cpu.max}, which holds {@code quota period}, or
         * {@code max period} for no limit.
         */
        private Optional<Double> quotaV2(final String group) {
            final String[] parts = files.line(group + "/cpu.max").orElse("").split(" ", -1);
            return parts.length == 2
                    ? share(ProcFileReader.wholeNumber(parts[0]),
                            ProcFileReader.wholeNumber(parts[1]))
                    : Optional.empty();
        }

        private Optional<Double> quotaV1(final String group) {
            return share(
                    files.number(group + "/cpu.cfs_quota_us"),
                    files.number(group + "/cpu.cfs_period_us"));
        }

        private static Optional<Double> share(final Optional<Long> quota,
                final Optional<Long> period) {
            return quota.isPresent() && period.isPresent() && quota.get() > 0 && period.get() > 0
                    ? Optional.of((double) quota.get() / period.get())
                    : Optional.empty();
        }
    }
}
