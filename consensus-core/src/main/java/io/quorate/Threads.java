package io.quorate;

/** @deprecated use {@link ThreadEnd} */
@Deprecated
@Internal
public final class Threads extends ThreadEnd {
    private Threads() {
    }
}
