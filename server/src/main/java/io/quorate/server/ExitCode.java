package io.quorate.server;

/** The exit codes of the process. */
public final class ExitCode {
    /** All went well. */
    public static final int OK = 0;
    /** A measurement or a node failed. */
    public static final int FAILED = 1;
    /** The arguments, or a file that they name, are wrong; nothing was run. */
    public static final int BAD_INPUT = 2;
    /** A node cannot listen at its address, for example as the port is in use; that may pass. */
    public static final int ADDRESS_UNAVAILABLE = 3;

    private ExitCode() {
    }
}
