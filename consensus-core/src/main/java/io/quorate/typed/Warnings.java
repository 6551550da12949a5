package io.quorate.typed;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs each warning once in a JVM, as a simulation creates a state machine thousands of times. */
final class Warnings {
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private Warnings() {
    }

    static void once(final String text) {
        if (LOGGED.add(text)) {
            System.getLogger(Warnings.class.getPackageName()).log(System.Logger.Level.WARNING,
                    text);
        }
    }
}
