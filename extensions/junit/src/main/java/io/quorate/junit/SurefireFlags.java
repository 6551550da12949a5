package io.quorate.junit;

import io.quorate.JvmFlags;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Tells a test whose JVM lacks flags where they belong. */
final class SurefireFlags {
    private static final Pattern FLAG = Pattern.compile("--add-opens=\\S+");

    private SurefireFlags() {
    }

    static void require() {
        try {
            JvmFlags.requireCore(List.of());
        } catch (final IllegalStateException e) {
            final List<String> flags =
                    FLAG.matcher(e.getMessage()).results().map(MatchResult::group).toList();
            final String line = String.join(" ", flags);
            throw new IllegalStateException("The JVM of this test lacks flags that Quorate needs."
                    + " Add one of these lines:"
                    + "\n  pom.xml, in <properties>:  <argLine>" + line + "</argLine>"
                    + "\n  build.gradle:              test { jvmArgs '"
                    + String.join("', '", flags) + "' }"
                    + "\n  an IDE's VM options:       " + line, e);
        }
    }
}
