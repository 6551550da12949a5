package io.quorate.check;

/**
 * What an answered operation on one key tells of it; values are numbers that a
 * {@link RegisterHistory} gives.
 *
 * @param needs  the value that it found; {@link #NONE} if it tells none
 * @param avoids the value that it did not find; {@link #NONE} if it tells none
 * @param writes the value that it left; {@link #NONE} if it changed nothing
 */
record RegisterEffect(int needs, int avoids, int writes) {
    static final int NONE = -1;

    boolean isPossibleAt(final int value) {
        return (needs == NONE || needs == value) && (avoids == NONE || avoids != value);
    }

    boolean isRead() {
        return writes == NONE;
    }
}
