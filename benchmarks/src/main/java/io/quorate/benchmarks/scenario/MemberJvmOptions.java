package io.quorate.benchmarks.scenario;

import java.util.List;

/**
 * Additional JVM settings for members that are processes of their own.
 *
 * @param touchedBytes of its heap that it touches as it starts; 0 for what it happens to
 * @param flags        of its command line, which count for more than those that every member has
 */
public record MemberJvmOptions(long touchedBytes, List<String> flags) {
    /** Keeps a copy. */
    public MemberJvmOptions {
        flags = List.copyOf(flags);
    }
}
