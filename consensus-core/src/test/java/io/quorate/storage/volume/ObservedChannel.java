package io.quorate.storage.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** A real file's channel whose writes are steps of a volume, and whose syncs go to that volume. */
final class ObservedChannel extends FileChannel {
    private final ForgetfulVolume volume;
    private final FileChannel real;
    private final Inode inode;
    private final String name;

    /** {@code inode} is null for a directory above the volume. */
    ObservedChannel(final ForgetfulVolume volume, final FileChannel real, final Inode inode,
            final String name) {
        this.volume = volume;
        this.real = real;
        this.inode = inode;
        this.name = name;
    }

    @Override
    public void force(final boolean metaData) throws IOException {
        if (inode != null) {
            volume.sync(inode, name);
        }
    }

    @Override
    public int write(final ByteBuffer bytes) throws IOException {
        return volume.step("write " + name, () -> real.write(bytes));
    }

    @Override
    public int write(final ByteBuffer bytes, final long position) throws IOException {
        return volume.step("write " + name, () -> real.write(bytes, position));
    }

    @Override
    public FileChannel truncate(final long size) throws IOException {
        volume.step("truncate " + name, () -> real.truncate(size));
        return this;
    }

    @Override
    public int read(final ByteBuffer bytes) throws IOException {
        return real.read(bytes);
    }

    @Override
    public int read(final ByteBuffer bytes, final long position) throws IOException {
        return real.read(bytes, position);
    }

    @Override
    public long position() throws IOException {
        return real.position();
    }

    @Override
    public FileChannel position(final long position) throws IOException {
        real.position(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return real.size();
    }

    @Override
    public MappedByteBuffer map(final MapMode mode, final long position, final long size)
            throws IOException {
        return real.map(mode, position, size);
    }

    @Override
    public FileLock tryLock(final long position, final long size, final boolean isShared)
            throws IOException {
        return real.tryLock(position, size, isShared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        real.close();
    }

    @Override
    public FileLock lock(final long position, final long size, final boolean isShared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(final ByteBuffer[] buffers, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(final ByteBuffer[] buffers, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(final long position, final long count, final WritableByteChannel to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(final ReadableByteChannel from, final long position,
            final long count) {
        throw new UnsupportedOperationException();
    }
}
