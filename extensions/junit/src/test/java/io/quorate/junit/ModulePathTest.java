package io.quorate.junit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.JvmFlags;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maven runs the tests of a project with a {@code module-info.java} on the module path. */
@Tag("ci")
class ModulePathTest {
    static void main() {
        SurefireFlags.require();
    }

    @Test
    void theAdviceNamesTheModulesThatNeedAFlag() throws Exception {
        final Process java = new ProcessBuilder(ProcessHandle.current().info().command().get(),
                "-p", home(JvmFlags.class) + File.pathSeparator + home(DirectBuffer.class),
                "--add-modules=io.quorate.core", "-cp", System.getProperty("java.class.path"),
                getClass().getName()).redirectErrorStream(true).start();

        final String said = new String(java.getInputStream().readAllBytes(),
                StandardCharsets.UTF_8);

        assertTrue(said.contains("<argLine>--add-opens=java.base/jdk.internal.misc=org.agrona"
                + " --add-opens=java.base/java.util.zip=io.quorate.core</argLine>"), said);
    }

    private static Path home(final Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
