package io.quorate.security;

import java.util.Locale;

/** Whether connections are authenticated and encrypted: the values of {@code security}. */
public enum SecurityMode {
    /** All is in clear text, and everybody may do everything. */
    OFF,
    /** Keys are used where both sides list each other; the other connections are in clear text. */
    ACCEPTED,
    /** Only holders of listed keys can connect. */
    REQUIRED;

    /** Returns this mode's name in a configuration file. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
