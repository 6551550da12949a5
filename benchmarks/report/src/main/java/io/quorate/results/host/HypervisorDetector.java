package io.quorate.results.host;

import java.util.regex.Pattern;

/**
 * Looks for signs of a virtual machine. An x86 processor has a flag for it. On arm64 only the
 * firmware tells: by the names in its DMI tables, or by its device tree.
 */
final class HypervisorDetector {
    private static final Pattern VIRTUAL_PRODUCT = Pattern.compile("QEMU|KVM|VMware|Virtual|Xen"
            + "|Parallels|OpenStack|Cloud Hypervisor|Google Compute Engine|Amazon EC2"
            + "|Alibaba Cloud|Hetzner vServer|DigitalOcean|BHYVE");
    private static final Pattern RENTED_METAL = Pattern.compile("\\.metal");

    private HypervisorDetector() {
    }

    static boolean isSeen(final ProcFileReader files) {
        return files.exists("sys/hypervisor/type") || files.field("proc/cpuinfo", "flags")
                .map(flags -> (" " + flags + " ").contains(" hypervisor "))
                .orElseGet(() -> isInDmi(files) || isInDeviceTree(files));
    }

    private static boolean isInDmi(final ProcFileReader files) {
        final String product = files.line("sys/class/dmi/id/sys_vendor").orElse("") + " "
                + files.line("sys/class/dmi/id/product_name").orElse("");
        return VIRTUAL_PRODUCT.matcher(product).find() && !RENTED_METAL.matcher(product).find();
    }

    /**
     * Whether the device tree names a virtual board, as those of QEMU, Firecracker and crosvm do.
     */
    private static boolean isInDeviceTree(final ProcFileReader files) {
        return files.exists("sys/firmware/devicetree/base/hypervisor")
                || files.line("sys/firmware/devicetree/base/compatible").orElse("")
                        .contains("dummy-virt");
    }
}
