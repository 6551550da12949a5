package io.quorate.junit;

import io.quorate.JvmFlags;
import java.util.List;

/** Tells a test whose JVM lacks flags where they belong. */
final class SurefireFlags {
    private static final String FLAGS = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"
            + " --add-opens=java.base/java.util.zip=ALL-UNNAMED";

    private SurefireFlags() {
    }

    static void require() {
        try {
            JvmFlags.requireCore(List.of());
        } catch (final IllegalStateException e) {
            throw new IllegalStateException("The JVM of this test lacks two flags that Quorate"
                    + " needs. Add one of these lines:"
                    + "\n  pom.xml, in <properties>:  <argLine>" + FLAGS + "</argLine>"
                    + "\n  build.gradle:              test { jvmArgs '"
                    + FLAGS.replace(" ", "', '") + "' }"
                    + "\n  an IDE's VM options:       " + FLAGS, e);
        }
    }
}
