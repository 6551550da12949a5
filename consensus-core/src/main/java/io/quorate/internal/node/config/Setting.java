package io.quorate.internal.node.config;

import io.quorate.node.ConfigException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting of a node: its key, its meaning, its range, and how its text is parsed.
 *
 * @param key         its name in a file
 * @param range       the allowed values, in words
 * @param defaultText the default; null if there is none, or if {@code meaning} describes it
 * @param meaning     one sentence for the settings page
 * @param parser      throws {@link IllegalArgumentException} whose message completes a sentence
 *                    that begins with key and text
 */
public record Setting<T>(String key, String range, String defaultText, String meaning,
        Function<String, T> parser) {

    /** Whether that key sets it. A setting such as {@code member.N} has a key for each number. */
    boolean hasKey(final String name) {
        if (!key.endsWith(".N")) {
            return name.equals(key);
        }
        final String prefix = key.substring(0, key.length() - 1);
        return name.startsWith(prefix) && name.substring(prefix.length()).matches("\\d+");
    }

    /** The same setting with one concrete key, such as {@code member.1} for {@code member.N}. */
    Setting<T> named(final String oneKey) {
        return new Setting<>(oneKey, range, defaultText, meaning, parser);
    }

    /** Parses a value. */
    public T parse(final String text) {
        try {
            return parser.apply(text);
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(key + " = " + text + " " + e.getMessage(), e);
        }
    }

    static Setting<Long> number(final String key, final long min, final long max,
            final String defaultText, final String meaning) {
        final String range = min == Long.MIN_VALUE ? "any"
                : max == Long.MAX_VALUE ? min + " or more" : min + " to " + max;
        return new Setting<>(key, range, defaultText, meaning,
                text -> within(range, min, max, parseNumber(text, range)));
    }

    static Setting<Long> duration(final String key, final String min, final String max,
            final String defaultText, final String meaning) {
        final String range = min + " to " + max;
        return new Setting<>(key, range, defaultText, meaning, text -> within(range,
                Units.parseDuration(min), Units.parseDuration(max), Units.parseDuration(text)));
    }

    static Setting<Long> size(final String key, final String min, final String max,
            final String defaultText, final String meaning) {
        final String range = min + " to " + max;
        return new Setting<>(key, range, defaultText, meaning, text -> within(range,
                Units.parseSize(min), Units.parseSize(max), Units.parseSize(text)));
    }

    /** A copy that also accepts {@code auto}, its new default, and parses it as empty. */
    Setting<Optional<T>> orAuto() {
        return new Setting<>(key, range + ", or auto", "auto", meaning, text ->
                text.equalsIgnoreCase("auto") ? Optional.empty() : Optional.of(parser.apply(text)));
    }

    /** The same setting, restricted to powers of two. */
    Setting<T> powerOfTwo() {
        return new Setting<>(key, range + ", a power of two", defaultText, meaning, text -> {
            final T value = parser.apply(text);
            if (Long.bitCount((Long) value) != 1) {
                throw new IllegalArgumentException("must be a power of two, such as "
                        + defaultText);
            }
            return value;
        });
    }

    static <E> Setting<E> choice(final String key, final E[] choices,
            final Function<E, String> label, final String defaultText, final String meaning) {
        final String labels = Stream.of(choices).map(label).collect(Collectors.joining(" or "));
        return new Setting<>(key, labels, defaultText, meaning, text -> {
            for (final E choice : choices) {
                if (label.apply(choice).equalsIgnoreCase(text)) {
                    return choice;
                }
            }
            throw new IllegalArgumentException("must be " + labels);
        });
    }

    static Setting<Boolean> flag(final String key, final boolean usual, final String meaning) {
        return choice(key, new Boolean[] {false, true}, String::valueOf, String.valueOf(usual),
                meaning);
    }

    static Setting<String> text(final String key, final String range, final String defaultText,
            final String meaning) {
        return new Setting<>(key, range, defaultText, meaning, text -> {
            if (text.isEmpty()) {
                throw new IllegalArgumentException("is empty; it must be " + range);
            }
            return text;
        });
    }

    private static long parseNumber(final String text, final String range) {
        try {
            return Long.parseLong(text);
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException("must be a whole number, " + range, e);
        }
    }

    private static long within(final String range, final long min, final long max,
            final long value) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("is out of range; it must be " + range);
        }
        return value;
    }
}
