package io.quorate.benchmarks.cluster;

import java.util.List;
import java.util.stream.Stream;

/**
 * The faults that can be injected into a member, in virtual time, in this JVM or in a process of
 * its own. Scenario files, {@code -p fault=} and results use these names.
 */
public enum Fault {
    /** The member stops at once. In virtual time its machine loses power as well. */
    CRASH("crash", "crashes"),
    /** Its process is killed; what it wrote to the page cache is kept. */
    KILL9("kill9", "is killed"),
    /** The whole process pauses, as by SIGSTOP or in a long garbage collection. */
    PAUSE("pause", "is paused"),
    /** The links to and from all other members are cut. */
    PARTITION("partition", "is cut off from the others"),
    /** What the member sends is lost; it still receives. */
    ONE_WAY("one-way", "can receive but not send"),
    /** What the member is sent is lost; it still sends. */
    ONE_WAY_OUT("one-way-out", "can send but not receive"),
    /** Nothing that the member writes becomes durable. */
    DISK_STALL("disk-stall", "has a disk that stalls"),
    /** Each duty cycle takes longer, by 20 ms by default. */
    SLOW_NODE("slow-node", "is slowed down"),
    /** Both clocks jump ahead, by 5 s by default. */
    CLOCK_STEP("clock-step", "has clocks that jump ahead"),
    /** The leader is asked to transfer its leadership. */
    TRANSFER("transfer", "is asked to transfer its leadership"),
    /** A share of the messages on all its links is lost, 0.3 by default. */
    LOSSY_LINK("lossy-link", "has links that lose messages"),
    /** Its process is killed and its directory deleted; an operator adds it again. */
    REPLACED_DISK("replaced-disk", "loses its disk"),
    /** Its process is killed, and started on an older copy of its directory. */
    RESTORED_COPY("restored-copy", "gets an older copy of its disk");

    private final String label;
    private final String sentence;

    Fault(final String label, final String sentence) {
        this.label = label;
        this.sentence = sentence;
    }

    /** The name in files, parameters and results. */
    public String label() {
        return label;
    }

    /** Returns a phrase that describes the fault, to be printed after the member's name. */
    public String sentence() {
        return sentence;
    }

    /** Whether the fault ends the process, which must then be restarted. */
    public boolean endsProcess() {
        return this == CRASH || this == KILL9 || replacesDisk();
    }

    /** Whether this fault replaces a disk, which only {@code quorate endure} supports. */
    private boolean replacesDisk() {
        return this == REPLACED_DISK || this == RESTORED_COPY;
    }

    /** Whether the fault affects links between members. */
    public boolean strikesLinks() {
        return this == PARTITION || this == ONE_WAY || this == ONE_WAY_OUT || this == LOSSY_LINK;
    }

    /** Returns the share of a member's outgoing messages that this link fault drops. */
    public double sentLoss(final FaultStrength by) {
        return this == LOSSY_LINK ? by.share() : this == ONE_WAY_OUT ? 0 : 1;
    }

    /** Returns the share of a member's incoming messages that this link fault drops. */
    public double receivedLoss(final FaultStrength by) {
        return this == LOSSY_LINK ? by.share() : this == ONE_WAY ? 0 : 1;
    }

    /** Creates the error saying that this fault cannot be injected in {@code where}. */
    public IllegalArgumentException impossibleIn(final String where) {
        return new IllegalArgumentException("fault " + label + " cannot be injected in " + where);
    }

    /** Returns whether the fault is instantaneous, so that nothing has to end it. */
    public boolean isMomentary() {
        return this == CLOCK_STEP || this == TRANSFER;
    }

    /**
     * Refuses a fault that is impossible with that many voters.
     *
     * @throws IllegalArgumentException with a sentence that says why
     */
    public void requirePossible(final int members) {
        if (members < 2 && (strikesLinks() || this == TRANSFER)) {
            throw new IllegalArgumentException("fault " + label + " needs at least two members, but"
                    + " there is only one: increase nodes, or choose another fault");
        }
    }

    /** The names of the faults that files and parameters can ask for. */
    public static List<String> labels() {
        return Stream.of(values()).filter(fault -> !fault.replacesDisk()).map(Fault::label)
                .toList();
    }

    /**
     * The fault of that name.
     *
     * @throws IllegalArgumentException if there is none; the message lists the valid names
     */
    public static Fault ofLabel(final String label) {
        return Stream.of(values())
                .filter(fault -> fault.label.equals(label) && !fault.replacesDisk()).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("fault must be one of "
                        + String.join(", ", labels()) + ", not '" + label + "'"));
    }
}
