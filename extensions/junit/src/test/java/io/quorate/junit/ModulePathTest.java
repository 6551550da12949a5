package io.quorate.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.JvmFlags;
import io.quorate.port.StateMachine;
import io.quorate.sim.Simulation;
import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Maven runs the tests of a project with a {@code module-info.java} on the module path, but leaves
 * the libraries that only tests use on the class path.
 */
@Tag("ci")
class ModulePathTest {
    private static final List<String> FLAGS =
            List.of("--add-opens=java.base/jdk.internal.misc=org.agrona",
                    "--add-opens=java.base/java.util.zip=io.quorate.core");

    static void main(final String[] what) {
        if (what[0].equals("simulation")) {
            Simulation.of(1).minutes(1).run();
        } else {
            final StateMachine machine = (index, command, offset, length, reply) -> 0;
            final TestCluster<StateMachine> cluster = TestCluster.of(1, id -> machine);
            final ExtensionContext context = (ExtensionContext) Proxy.newProxyInstance(
                    ModulePathTest.class.getClassLoader(), new Class<?>[] {ExtensionContext.class},
                    (_, _, _) -> "test");
            cluster.beforeEach(context);
            cluster.afterEach(context);
        }
        System.out.println("has run");
    }

    @Test
    void theAdviceNamesTheModulesThatNeedAFlag() throws Exception {
        final String said = run(List.of(), "cluster");

        assertTrue(said.contains("<argLine>" + String.join(" ", FLAGS) + "</argLine>"), said);
    }

    @Test
    void aClusterAndASimulationReachTheInternalsOfTheCore() throws Exception {
        for (final String what : List.of("cluster", "simulation")) {
            final String said = run(FLAGS, what);

            assertEquals(1, said.lines().filter("has run"::equals).count(), said);
        }
    }

    private String run(final List<String> flags, final String what) throws Exception {
        final List<String> command = new ArrayList<>(flags);
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-p",
                home(JvmFlags.class) + File.pathSeparator + home(DirectBuffer.class),
                "--add-modules=io.quorate.core", "-cp", System.getProperty("java.class.path"),
                getClass().getName(), what));
        final Process java = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static Path home(final Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
