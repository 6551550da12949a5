package io.quorate.internal.sessions;

/** What to do with a session's entry. */
public enum SessionAction {
    /** A new command: execute it and keep its reply. */
    EXECUTE,
    /** A command that was executed before: answer with the kept reply. */
    REPEAT,
    /** It opened a session. */
    OPENED,
    /** It kept a session open, or closed it. */
    DONE,
    /** Its session does not exist, or no longer: never execute it. */
    EXPIRED,
    /** Neither the session's next command nor one whose reply is kept: do not execute it. */
    OUT_OF_SEQUENCE,
    /** The maximum number of sessions is open: none was opened. */
    FULL
}
