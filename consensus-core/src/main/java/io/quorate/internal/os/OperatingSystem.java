package io.quorate.internal.os;

/** The kinds of operating system that Quorate tells apart. */
public enum OperatingSystem {
    LINUX, MAC, WINDOWS, OTHER;

    private static final OperatingSystem CURRENT = named(System.getProperty("os.name"));

    private static OperatingSystem named(final String name) {
        return name.equals("Linux") ? LINUX
                : name.startsWith("Mac") ? MAC : name.startsWith("Windows") ? WINDOWS : OTHER;
    }

    /** Whether this process runs on it. */
    public boolean isCurrent() {
        return this == CURRENT;
    }
}
