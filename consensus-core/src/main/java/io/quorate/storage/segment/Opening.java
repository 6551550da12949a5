package io.quorate.storage.segment;

/** What an opening of the storage does if data is damaged or may be lost. */
enum Opening {
    /** It refuses, and changes nothing. */
    AS_IT_IS,
    /** It goes on with what is left, in a new term, because the operator accepts the loss. */
    DESPITE_LOSS,
    /** It goes on with what is left, which may be nothing, because others restore the rest. */
    FOR_REPAIR;

    boolean isLossAccepted() {
        return this != AS_IT_IS;
    }
}
