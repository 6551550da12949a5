package io.quorate.internal.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ConfigException;
import io.quorate.port.StorageFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdaptersTest {
    private static void withContext(final ClassLoader loader, final Runnable action) {
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            action.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void whatQuorateBringsIsFoundOnThreadsThatKnowNothingOfIt() {
        withContext(ClassLoader.getPlatformClassLoader(), () -> {
            assertEquals("mapped", Adapters.storage("mapped").name());
            assertTrue(Adapters.transport("loopback").names().contains("loopback"));
            assertEquals("tcp", Adapters.liveness("tcp").name());
        });
    }

    /** The second name is of a class that is no adapter of this copy of Quorate. */
    @ParameterizedTest
    @ValueSource(strings = {"no.such.Factory", "java.lang.String"})
    void brokenAdaptersOfAThreadDoNotHideOthers(final String provider, @TempDir final Path folder)
            throws IOException {
        final Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(StorageFactory.class.getName()), provider);
        final URL[] urls = {folder.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(urls, null)) {
            withContext(loader, () -> {
                assertEquals("mapped", Adapters.storage("mapped").name());
                final String said = assertThrows(ConfigException.class,
                        () -> Adapters.storage("other")).getMessage();
                assertTrue(said.contains("choose from [mapped, memory]"), said);
            });
        }
    }
}
