package io.quorate;

/** @deprecated use {@link ThreadJoiner} */
@Deprecated
@Internal
public final class Threads extends ThreadJoiner {
    private Threads() {
    }
}
