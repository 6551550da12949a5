package io.quorate.internal.node.replies;

/**
 * Names in one number who waits for a reply: a client on the network by the number that its
 * transport gave it, a member that has forwarded the request, or a submitter of this process.
 */
public final class RequesterIds {
    /** No member has the id that this would stand for. */
    public static final long NOBODY = Integer.MIN_VALUE;

    private RequesterIds() {
    }

    public static long ofMember(final int id) {
        return -id;
    }

    static long ofSubmitter(final int number) {
        return Long.MIN_VALUE + number;
    }

    public static boolean isClient(final long requester) {
        return requester >= 0;
    }

    public static boolean isSubmitter(final long requester) {
        return requester < Integer.MIN_VALUE;
    }

    static int member(final long requester) {
        return (int) -requester;
    }

    static int submitter(final long requester) {
        return (int) requester;
    }
}
