/** Runs a cluster in virtual time with seeded faults, and checks histories of calls. */
module io.quorate.sim {
    requires transitive io.quorate.core;

    exports io.quorate.check;
    exports io.quorate.sim;
}
