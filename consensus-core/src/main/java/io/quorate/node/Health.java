package io.quorate.node;

/** Whether a node is fit to lead, or the first reason why not. */
public enum Health {
    /** Fit to lead. */
    HEALTHY("healthy"),
    /** Appended entries or the disk probe have waited too long for the disk. */
    SLOW_DISK("its disk is slow"),
    /** Committed entries have waited too long to be applied. */
    SLOW_APPLY("its state machine is slow"),
    /** Its duty cycle was late, repeatedly. */
    SLOW_LOOP("its duty cycle is late"),
    /** It has executed the log differently from the majority. */
    DIVERGED("its state differs from that of the majority");

    private final String sentence;

    Health(final String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String toString() {
        return sentence;
    }
}
