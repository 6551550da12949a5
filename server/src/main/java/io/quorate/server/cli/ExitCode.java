package io.quorate.server.cli;

/** The exit codes of the process. The manual's table is generated from their comments. */
public final class ExitCode {
    /** The command succeeded. */
    public static final int OK = 0;
    /** The command, a member or a measurement failed, or a check found a regression. */
    public static final int FAILED = 1;
    /** The arguments, or a file or directory that they name, are wrong. Nothing was done. */
    public static final int BAD_INPUT = 2;
    /**
     * A member cannot listen on its address, for example because the port is in use. A later
     * attempt may succeed.
     */
    public static final int ADDRESS_UNAVAILABLE = 3;

    private ExitCode() {
    }
}
