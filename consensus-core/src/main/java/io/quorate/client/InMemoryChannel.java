package io.quorate.client;

import io.quorate.raft.Configuration;
import java.util.Map;

/**
 * The base of a channel within one process. It has no connections, knows only the configured
 * members, hands messages over whole and at once, and is polled.
 */
public abstract class InMemoryChannel implements Channel {
    @Override
    public boolean connect(final int member) {
        return true;
    }

    @Override
    public void flush() {
        // nothing is held back
    }

    @Override
    public int runCapacity() {
        return 0;
    }

    @Override
    public boolean isGone(final int member) {
        return false;
    }

    @Override
    public boolean hasDisconnected(final int member) {
        return false;
    }

    @Override
    public void forgetRestart(final int member) {
        // nothing to forget
    }

    @Override
    public Map<Integer, String> members() {
        return Map.of();
    }

    @Override
    public boolean learnMembers(final int from) {
        return true;
    }

    @Override
    public int voterCount() {
        return 0;
    }

    @Override
    public Configuration listOfEmptyMember() {
        return null;
    }

    @Override
    public String routeTo(final String address) {
        return "";
    }

    @Override
    public long arrivingNs(final int member) {
        return 0;
    }

    @Override
    public long messagesFrom(final int member) {
        return 0;
    }

    @Override
    public boolean await(final long timeoutNs) {
        return false;
    }

    @Override
    public void wake() {
        // nobody waits
    }
}
