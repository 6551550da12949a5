/** Sessions, locks, leadership and watches. */
module io.quorate.locks {
    requires transitive io.quorate.core;

    exports io.quorate.locks;
}
