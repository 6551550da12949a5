package io.quorate.locks;

/** The clocks and threads of the client's side; a simulation brings virtual ones. */
interface Scheduler {
    /** The monotonic clock, which may stand still while the machine is suspended. */
    long nanoTime();

    /** Returns the wall clock's time, which advances even while the machine is suspended. */
    long wallMs();

    /** Runs a short action later. */
    void after(long delayNs, Runnable action);

    /** Runs the user's code, which may block, without the connection's monitor. */
    void execute(Runnable userCode);

    /** Logs a warning. */
    void warn(String text);
}
