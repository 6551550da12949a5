package io.quorate.port;

import org.agrona.DirectBuffer;

/** Passes every call on to another log. Extend it to change some of the calls. */
public abstract class ForwardingLog implements LogStorage {
    /** The log that gets the calls. */
    protected final LogStorage log;

    /** Passes calls on to {@code log}. */
    protected ForwardingLog(final LogStorage log) {
        this.log = log;
    }

    @Override
    public long firstIndex() {
        return log.firstIndex();
    }

    @Override
    public long termBeforeFirst() {
        return log.termBeforeFirst();
    }

    @Override
    public long lastIndex() {
        return log.lastIndex();
    }

    @Override
    public long durableIndex() {
        return log.durableIndex();
    }

    /**
     * Passes the waker to the wrapped log, but returns false so that the caller keeps polling. That
     * is the safe default for subclasses that change {@link #durableIndex}; others may return the
     * wrapped log's result.
     */
    @Override
    public boolean wakeBy(final Runnable waker) {
        log.wakeBy(waker);
        return false;
    }

    @Override
    public int maxPayloadLength() {
        return log.maxPayloadLength();
    }

    @Override
    public boolean hasRoom(final int frameBytes) {
        return log.hasRoom(frameBytes);
    }

    @Override
    public long append(final long term, final int type, final DirectBuffer payload,
            final int offset, final int length) {
        return log.append(term, type, payload, offset, length);
    }

    @Override
    public long append(final long term, final int type, final int count,
            final DirectBuffer payload, final int offset, final int length) {
        return log.append(term, type, count, payload, offset, length);
    }

    @Override
    public void appendRun(final DirectBuffer frames, final int offset, final int length,
            final long lastIndex) {
        log.appendRun(frames, offset, length, lastIndex);
    }

    @Override
    public void endBatch() {
        log.endBatch();
    }

    @Override
    public void requireSync(final long index) {
        log.requireSync(index);
    }

    @Override
    public long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        return log.read(fromIndex, toIndex, maxBytes, view);
    }

    @Override
    public void truncateFrom(final long index) {
        log.truncateFrom(index);
    }

    @Override
    public void resetTo(final long index, final long term) {
        log.resetTo(index, term);
    }

    @Override
    public boolean isReadyToReset() {
        return log.isReadyToReset();
    }

    @Override
    public void purgeTo(final long index) {
        log.purgeTo(index);
    }

    @Override
    public void noteCommitted(final long index) {
        log.noteCommitted(index);
    }

    @Override
    public void close() {
        log.close();
    }
}
