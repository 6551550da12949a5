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
                ? "bring the directory back from a backup, as no other member has what is lost, or"
                        + " keep a copy of it and go on with what can be read: " + RECOVER
                : "move this member's directory away and let it rejoin, so that the others restore"
                        + " it";
    }

    /** Returns the advice for damage to a file without which nothing can be read. */
    String replace() {
        return isAlone ? "bring the directory back from a backup"
                : "move its directory away and let it rejoin as a new one";
    }

    /** Returns the advice for when data may be lost, but no loss is certain. */
    String restoreOrAccept() {
        return isAlone ? "to go on with what is there, run " + RECOVER
                : "move the directory away and let the member rejoin as a new one; if no majority"
                        + " is left to rejoin, go on with what is there: " + RECOVER;
    }
}
