package io.quorate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** What the build wrote down about this copy of Quorate. */
public final class Quorate {
    private Quorate() {
    }

    /** The version, such as {@code 0.1.0}. */
    public static String version() {
        return resource("version");
    }

    /** The text of a resource of this package, without the space around it. */
    static String resource(final String name) {
        try (InputStream text = Quorate.class.getResourceAsStream(name)) {
            if (text == null) {
                throw new IllegalStateException("io/quorate/" + name + " is missing; keep the"
                        + " resources of Quorate's jar when you repackage it");
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + name + " from Quorate's jar", e);
        }
    }
}
