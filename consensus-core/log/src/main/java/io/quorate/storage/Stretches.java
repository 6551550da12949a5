package io.quorate.storage;

/** @deprecated use {@link LogChunks} */
@Deprecated
public final class Stretches<S extends Stretch> extends LogChunks<S> {
    @Override
    public S get(final int place) {
        return super.get(place);
    }

    @Override
    public S first() {
        return super.first();
    }

    @Override
    public S last() {
        return super.last();
    }

    @Override
    public void add(final S chunk) {
        super.add(chunk);
    }

    @Override
    public S removeFirst() {
        return super.removeFirst();
    }

    @Override
    public S removeLast() {
        return super.removeLast();
    }

    @Override
    public S holding(final long index) {
        return super.holding(index);
    }
}
