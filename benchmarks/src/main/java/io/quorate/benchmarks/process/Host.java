package io.quorate.benchmarks.process;

import java.util.List;

/** A place where a process of a benchmark can run, and where others reach it. */
public interface Host {
    /** The host that this JVM runs on, reached over its loopback interface. */
    Host LOOPBACK = new Host() {
        @Override
        public String address() {
            return "127.0.0.1";
        }

        @Override
        public List<String> command(final List<String> program) {
            return program;
        }
    };

    /** Returns the IP address at which the other hosts reach this one. */
    String address();

    /**
     * Returns the command line that runs {@code program} on this host. The started process becomes
     * the program itself, so that signals, strace and {@code /proc} reach it by its process id.
     */
    List<String> command(List<String> program);
}
