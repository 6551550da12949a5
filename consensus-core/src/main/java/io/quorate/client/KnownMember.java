package io.quorate.client;

import io.quorate.internal.frames.History;
import io.quorate.raft.Configuration;

/** One row of the {@link MemberTable}: all that a client knows of one member. */
final class KnownMember {
    final int id;

    // ---- where it is; if the two addresses differ, they are tried in turn ----
    final String given;                  // null if only the log names the member
    String inLog;                        // null while unknown
    String address;                      // where requests go now
    boolean isAnswering;                 // at this address, since the last poll or break

    // ---- what the network has shown; NetworkChannel and MemberListPoller write it ----
    long messages;
    volatile History history;            // in its newest message; null if unknown or outdated
    Configuration list = Configuration.EMPTY;    // its members, until the client has chosen
    boolean isRefusing;                  // connections; likewise
    volatile boolean isEmpty;            // it has answered that its log names no members
    int incarnation;                     // of its process; 0 before its first message
    int breaks;                          // of connections to it
    boolean hasEnded;                    // its process
    boolean hasLostRequests;             // with a connection or a process, and is to be reported
    boolean hasTurnedAway;               // a request, as a member of another cluster; likewise
    long pollDueNs;
    boolean isAsked;                     // by a poll, since askedNs, and has sent nothing since
    long askedNs;
    boolean isPollSent;                  // the newest one
    int failedTries;                     // of addresses

    // ---- how it has served this client; MemberTable writes it ----
    long turn;                           // rises whenever it is chosen
    int failures;                        // in a row
    long failedNs;
    long messagesAtFailure;
    volatile String said = "";           // for error messages

    KnownMember(final int id, final String given, final String inLog) {
        this.id = id;
        this.given = given;
        this.inLog = inLog;
        address = given != null ? given : inLog;
    }

    /** Sets the member's address from the log, and switches to it if the one in use is outdated. */
    void recordedAt(final String next) {
        inLog = next;
        if (!address.equals(given) && !address.equals(next)) {
            goTo(next);
        }
    }

    void onMessage() {
        messages++;
        isAnswering = true;
        isAsked = false;
        failedTries = 0;
    }

    /** Whether it has never answered, and has not had so much time for that. */
    boolean isAwaited(final long nowNs, final long waitNs) {
        return messages == 0 && (!isAsked || nowNs - askedNs < waitNs);
    }

    void tryOtherAddress() {
        failedTries++;
        goTo(address.equals(given) ? inLog : given);
    }

    private void goTo(final String next) {
        address = next;
        isAnswering = false;
        isAsked = false;
        hasEnded = false;                // that was the process at the other address
    }

    boolean hasTwoAddresses() {
        return given != null && inLog != null && !inLog.isEmpty() && !given.equals(inLog);
    }
}
