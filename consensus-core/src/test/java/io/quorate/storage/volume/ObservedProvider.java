package io.quorate.storage.volume;

import static io.quorate.storage.volume.ObservedFileSystem.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Passes operations on to real files, and makes each change a step of a volume. */
final class ObservedProvider extends FileSystemProvider {
    private final ForgetfulVolume volume;
    private final ObservedFileSystem system = new ObservedFileSystem(this);

    ObservedProvider(final ForgetfulVolume volume) {
        this.volume = volume;
    }

    Path wrap(final Path real) {
        return system.wrap(real);
    }

    private record Listing(List<Path> paths) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return paths.iterator();
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    @Override
    public FileChannel newFileChannel(final Path path, final Set<? extends OpenOption> options,
            final FileAttribute<?>... attributes) throws IOException {
        return volume.open(unwrap(path), options);
    }

    @Override
    public SeekableByteChannel newByteChannel(final Path path,
            final Set<? extends OpenOption> options, final FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, options);
    }

    @Override
    public void createDirectory(final Path path, final FileAttribute<?>... attributes)
            throws IOException {
        volume.changeNames("create", unwrap(path), () -> Files.createDirectory(unwrap(path)));
    }

    @Override
    public void delete(final Path path) throws IOException {
        volume.changeNames("delete", unwrap(path), () -> {
            Files.delete(unwrap(path));
            return path;
        });
    }

    @Override
    public void move(final Path from, final Path to, final CopyOption... options)
            throws IOException {
        volume.changeNames("rename", unwrap(from),
                () -> Files.move(unwrap(from), unwrap(to), options));
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(final Path path,
            final DirectoryStream.Filter<? super Path> unused) throws IOException {
        try (Stream<Path> paths = Files.list(unwrap(path))) {
            return new Listing(paths.sorted().map(this::wrap).toList());
        }
    }

    @Override
    public void checkAccess(final Path path, final AccessMode... modes) throws IOException {
        unwrap(path).getFileSystem().provider().checkAccess(unwrap(path), modes);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(final Path path, final Class<A> type,
            final LinkOption... options) throws IOException {
        return Files.readAttributes(unwrap(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(final Path path, final String names,
            final LinkOption... options) throws IOException {
        return Files.readAttributes(unwrap(path), names, options);
    }

    @Override
    public FileStore getFileStore(final Path path) throws IOException {
        return Files.getFileStore(unwrap(path));
    }

    @Override
    public String getScheme() {
        return "observed";
    }

    @Override
    public FileSystem newFileSystem(final URI uri, final Map<String, ?> settings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(final URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(final URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void copy(final Path from, final Path to, final CopyOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isSameFile(final Path left, final Path right) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isHidden(final Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(final Path path,
            final Class<V> type, final LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(final Path path, final String name, final Object value,
            final LinkOption... options) {
        throw new UnsupportedOperationException();
    }
}
