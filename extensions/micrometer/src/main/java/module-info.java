/** The metrics of a member as Micrometer's meters. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module io.quorate.micrometer {
    requires transitive io.quorate.core;
    requires transitive micrometer.core;

    exports io.quorate.micrometer;
}
