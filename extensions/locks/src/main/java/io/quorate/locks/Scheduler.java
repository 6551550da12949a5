package io.quorate.locks;

import java.util.UUID;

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

    /** Returns a random number that is not 0, and that no other client will draw. */
    default long uniqueId() {
        return UUID.randomUUID().getLeastSignificantBits();
    }

    /** Logs a warning. */
    void warn(String text);
}
