package io.quorate.port;

import java.util.List;

/** The base of a client's transport within one process, like {@link InMemoryTransport}. */
public abstract class InMemoryClientTransport implements ClientTransport {
    @Override
    public boolean connect(final int member) {
        return true;
    }

    @Override
    public int breaksOf(final int member) {
        return 0;
    }

    @Override
    public boolean isRefusedBy(final int member) {
        return false;
    }

    @Override
    public long arrivingNs(final int member) {
        return 0;
    }

    @Override
    public int unlistedMember() {
        return 0;
    }

    @Override
    public String routeTo(final String address) {
        return "";
    }

    @Override
    public void flush() {
        // nothing is held back
    }

    @Override
    public boolean canChangeMembers() {
        return false;
    }

    @Override
    public void members(final List<TransportFactory.Peer> members) {
        // see canChangeMembers
    }

    @Override
    public boolean isSealing() {
        return false;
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
