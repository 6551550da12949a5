package io.quorate.storage.volume;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.Set;

/** Wraps real paths, so that all operations on them go to an {@link ObservedProvider}. */
final class ObservedFileSystem extends FileSystem {
    private final FileSystemProvider provider;

    ObservedFileSystem(final FileSystemProvider provider) {
        this.provider = provider;
    }

    private record Wrapper(ObservedFileSystem system, Path real) implements InvocationHandler {
        @Override
        public Object invoke(final Object proxy, final Method method, final Object[] arguments)
                throws Throwable {
            if (method.getName().equals("getFileSystem")) {
                return system;
            }
            try {
                final Object result = method.invoke(real, arguments == null ? null
                        : Arrays.stream(arguments)
                                .map(given -> given instanceof Path path ? unwrap(path) : given)
                                .toArray());
                return result instanceof Path path ? system.wrap(path) : result;
            } catch (final InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    Path wrap(final Path real) {
        return (Path) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Path.class}, new Wrapper(this, real));
    }

    static Path unwrap(final Path path) {
        return Proxy.isProxyClass(path.getClass())
                ? ((Wrapper) Proxy.getInvocationHandler(path)).real() : path;
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(final String first, final String... more) {
        return wrap(Path.of(first, more));
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw new UnsupportedOperationException();
    }

    @Override
    public PathMatcher getPathMatcher(final String pattern) {
        throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
