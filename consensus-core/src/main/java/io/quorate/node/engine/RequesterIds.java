package io.quorate.node.engine;

/**
 * Names in one number who waits for a reply: a client on the network by the number that its
 * transport gave it, a member that has forwarded the request, or a submitter of this process.
 */
final class RequesterIds {
    /** No member has the id that this would stand for. */
    static final long NOBODY = Integer.MIN_VALUE;

    private RequesterIds() {
    }

    static long ofMember(final int id) {
        return -id;
    }

    static long ofSubmitter(final int number) {
        return Long.MIN_VALUE + number;
    }

    static boolean isClient(final long requester) {
        return requester >= 0;
    }

    static boolean isSubmitter(final long requester) {
        return requester < Integer.MIN_VALUE;
    }

    static int member(final long requester) {
        return (int) -requester;
    }

    static int submitter(final long requester) {
        return (int) requester;
    }
}
