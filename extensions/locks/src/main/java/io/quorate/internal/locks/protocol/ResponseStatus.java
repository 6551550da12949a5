package io.quorate.internal.locks.protocol;

/**
 * What became of a {@link CoordinatorRequest}. Responses have the ordinals, so new ones go to the
 * end.
 */
public enum ResponseStatus {
    /** Done. */
    OK,
    /** A page is done, and more keys follow. */
    MORE,
    /** The session has ended, or belongs to another client. */
    NO_SESSION,
    /** The lock is held by another claim, or by none. */
    NOT_HELD,
    /** The claim is not there, and its number cannot be used any more. */
    NO_CLAIM,
    /** No changes of these keys are kept. */
    NOT_WATCHED,
    /** The changes after that version are not kept, or it belongs to another history. */
    UNKNOWN_VERSION,
    /** This member has not yet applied what the client has seen. */
    BEHIND,
    /** Refused for good; the body says why, in UTF-8. */
    REFUSED
}
