package io.quorate.storage;

import org.agrona.concurrent.UnsafeBuffer;

/** @deprecated use {@link LogChunk} */
@Deprecated
public class Stretch extends LogChunk {
    public Stretch(final UnsafeBuffer memory, final int expectedEntries, final int expectedRuns) {
        super(memory, expectedEntries, expectedRuns);
    }
}
