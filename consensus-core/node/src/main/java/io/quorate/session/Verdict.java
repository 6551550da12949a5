package io.quorate.session;

import io.quorate.Internal;

/** @deprecated use {@link SessionAction} */
@Deprecated
@Internal
public enum Verdict {
    EXECUTE, REPEAT, OPENED, DONE, EXPIRED, OUT_OF_SEQUENCE, FULL
}
