package io.quorate.storage;

/** @deprecated use {@link TermAndVote} */
@Deprecated
public final class Word extends TermAndVote {
}
