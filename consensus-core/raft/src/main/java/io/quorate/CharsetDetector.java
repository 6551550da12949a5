package io.quorate;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Detects whether an editor or a shell has saved a text as UTF-8, UTF-16 or UTF-32. */
@Internal
public final class CharsetDetector {
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private CharsetDetector() {
    }

    /**
     * Detects the charset from the byte-order mark or, without one, from zero bytes next to the
     * first character.
     */
    public static Charset detect(final byte[] bytes) {
        final int first = at(bytes, 0) << 8 | at(bytes, 1);
        final int second = at(bytes, 2) << 8 | at(bytes, 3);
        if (first == 0xFFFE && second == 0 && bytes.length >= 4) {
            return Charset.forName("UTF-32LE");
        } else if (first == 0 && second == BYTE_ORDER_MARK) {
            return Charset.forName("UTF-32BE");
        } else if (first == 0xFFFE || at(bytes, 0) != 0 && bytes.length > 1 && bytes[1] == 0) {
            return StandardCharsets.UTF_16LE;
        } else if (first == BYTE_ORDER_MARK || bytes.length > 1 && bytes[0] == 0 && first != 0) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }

    private static int at(final byte[] bytes, final int place) {
        return place < bytes.length ? bytes[place] & 0xFF : 0;
    }
}
