package io.quorate.storage.segment;

/**
 * Words the advice that error messages give an operator whose storage is damaged.
 *
 * @param isAlone whether no other member could restore this one
 * @param isLossAccepted whether the operator asked to open what is left, whatever was lost
 */
record DamagedStorageAdvice(boolean isAlone, boolean isLossAccepted) {
    /** For a member that others can restore. */
    static final DamagedStorageAdvice REJOIN = new DamagedStorageAdvice(false, false);

    private static final String RECOVER =
            "\"quorate recover FILE --i-may-lose-acknowledged-writes\"";

    /** Returns the advice for lost data, worded as the end of a sentence. */
    String restore() {
        return isAlone
                ? "restore the directory from a backup, because no other member has the lost data,"
                        + " or copy the directory and continue with the readable data by running "
                        + RECOVER
                : "move this member's directory away and let it rejoin as"
                        + " docs/operations/MEMBERS.md describes, so that the other members restore"
                        + " its data";
    }

    /** Returns the advice for damage to a file without which nothing can be read. */
    String replace() {
        return isAlone ? "restore the directory from a backup"
                : "move this member's directory away and let it rejoin as a new member, as"
                        + " docs/operations/MEMBERS.md describes";
    }

    /** Returns the advice for when data may be lost, but no loss is certain. */
    String restoreOrAccept() {
        return isAlone ? "to continue with the remaining data, run " + RECOVER
                : "move the directory away and let the member rejoin as a new member, as"
                        + " docs/operations/MEMBERS.md describes; if the cluster has no majority"
                        + " left, continue with the remaining data by running " + RECOVER;
    }
}
