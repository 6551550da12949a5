/** Runs a cluster in a test's JVM. */
module io.quorate.junit {
    requires transitive io.quorate.core;
    requires transitive io.quorate.sim;
    requires transitive org.junit.jupiter.api;

    exports io.quorate.junit;
}
