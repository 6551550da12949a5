package io.quorate.benchmarks.input;

import io.quorate.internal.node.config.Units;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.server.cli.BadInputException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlPosition;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Reads a table of a TOML file strictly: errors name file, line and key, and an unknown key is an
 * error that names the nearest known one.
 */
public final class TomlTable {
    /** Reads 2.0 as 2, and 0.50 as 0.5. */
    private static final TomlMapper TOML =
            TomlMapper.builder().enable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();
    private static final Pattern UNQUOTED = Pattern.compile("(?m)^[^#\"'\n]*=[ \\[]*\\d+m?s");

    private final String kind;
    private final String file;
    private final Object places;                         // the same table, with its positions
    private final int line;
    private final String path;
    private final JsonNode node;
    private final Set<String> known = new LinkedHashSet<>();

    private TomlTable(final String kind, final String file, final Object places, final int line,
            final String path, final JsonNode node) {
        this.kind = kind;
        this.file = file;
        this.places = places;
        this.line = line;
        this.path = path;
        this.node = node;
        if (!node.isMissingNode() && !node.isObject()) {
            throw wrong("", "must be a table: write [" + path + "] on a line of its own");
        }
    }

    /**
     * Parses a file, and returns its top table.
     *
     * @param kind what the file holds, such as "a scenario"
     * @param file the prefix of error messages
     */
    public static TomlTable parse(final String kind, final String file, final String text) {
        try {
            return new TomlTable(kind, file, Toml.parse(text), 1, "", TOML.readTree(text));
        } catch (final JacksonException e) {
            throw new BadInputException(file + ", line " + (e.getLocation() == null
                    ? "?" : e.getLocation().getLineNr()) + ": invalid TOML: "
                    + e.getOriginalMessage() + (UNQUOTED.matcher(text).find()
                            ? "; put quotes around a value with a unit, as in \"10ms\"" : ""), e);
        }
    }

    public JsonNode node() {
        return node;
    }

    private JsonNode value(final String key) {
        known.add(key);
        return node.path(key);
    }

    /** A table within this one; empty if it is not there. */
    public TomlTable table(final String key) {
        return new TomlTable(kind, file, placesOf(key), lineOf(key), pathOf(key), value(key));
    }

    private Object placesOf(final String key) {
        return places instanceof org.tomlj.TomlTable table ? table.get(List.of(key)) : null;
    }

    /** Returns the line of a key, which may have dots, or else that of this table. */
    private int lineOf(final String key) {
        return !(places instanceof org.tomlj.TomlTable table) ? line
                : Stream.of(List.of(key), List.of(key.split("\\.", -1)))
                        .filter(table.keyPathSet(true)::contains).map(table::inputPositionOf)
                        .findFirst().map(TomlPosition::line).orElse(line);
    }

    private String pathOf(final String key) {
        return path.isEmpty() ? key : path + '.' + key;
    }

    /** All tables of one name, in their order. */
    public List<TomlTable> tables(final String key) {
        final JsonNode list = value(key);
        if (!list.isMissingNode() && !list.isArray()) {
            throw wrong(key, "must be written in double brackets: [[" + key + "]]");
        }
        return IntStream.range(0, list.size()).mapToObj(i -> placesOf(key) instanceof TomlArray all
                ? new TomlTable(kind, file, all.get(i), all.inputPositionOf(i).line(),
                        pathOf(key) + '[' + i + ']', list.get(i))
                : new TomlTable(kind, file, null, line, pathOf(key), list.get(i))).toList();
    }

    /** Returns a key's value, if any; throws with the message {@code rule} if it is invalid. */
    private Optional<JsonNode> valid(final String key, final Predicate<JsonNode> isValid,
            final String rule) {
        final Optional<JsonNode> value = value(key).asOptional();
        if (value.isPresent() && !isValid.test(value.get())) {
            throw wrong(key, rule);
        }
        return value;
    }

    public Optional<String> text(final String key) {
        return valid(key, JsonNode::isString, "must be a quoted string").map(JsonNode::asString);
    }

    /** Reads a key whose value is one string or a list of strings. */
    public List<String> texts(final String key) {
        final JsonNode value = value(key);
        final List<JsonNode> all =
                (value.isArray() ? value.valueStream() : value.asOptional().stream()).toList();
        if (all.stream().anyMatch(JsonNode::isContainer)) {
            throw wrong(key, "must be a quoted string or a list of them");
        }
        return all.stream().map(JsonNode::asString).toList();
    }

    public Optional<Integer> number(final String key, final int min, final int max) {
        return valid(key, value -> value.isInt() && value.asInt() >= min && value.asInt() <= max,
                "must be a whole number from " + min + " to " + max + ", not " + value(key))
                .map(JsonNode::asInt);
    }

    public Optional<Double> share(final String key) {
        return valid(key, it -> it.isNumber() && it.asDouble() >= 0 && it.asDouble() <= 1,
                "must be a number from 0 to 1, not " + value(key)).map(JsonNode::asDouble);
    }

    public boolean truth(final String key) {
        return valid(key, JsonNode::isBoolean, "must be true or false, not " + value(key))
                .map(JsonNode::asBoolean).orElse(false);
    }

    /** Reads a duration, in nanoseconds. */
    public Optional<Long> duration(final String key) {
        return word(key, Units::parseDuration);
    }

    /** Reads a size, in bytes. */
    public Optional<Integer> size(final String key) {
        return word(key, Units::parseSize).map(bytes -> (int) Math.min(Integer.MAX_VALUE, bytes));
    }

    /** Reads a text by a parser that throws {@code IllegalArgumentException}. */
    public <T> Optional<T> word(final String key, final Function<String, T> parser) {
        try {
            return text(key).map(parser);
        } catch (final IllegalArgumentException e) {
            throw wrong(key, e.getMessage() + " (it is \"" + value(key).asString("") + "\")");
        }
    }

    /** Returns all values that were not read yet; keys of nested tables appear as paths. */
    public Map<String, String> others() {
        final Map<String, String> values = new TreeMap<>();
        node.properties().forEach(entry -> {
            if (known.add(entry.getKey())) {
                flatten(entry.getKey(), entry.getValue(), values);
            }
        });
        return values;
    }

    private void flatten(final String key, final JsonNode value,
            final Map<String, String> values) {
        if (value.isObject()) {
            value.properties().forEach(entry ->
                    flatten(key + '.' + entry.getKey(), entry.getValue(), values));
        } else if (value.isValueNode()) {
            values.put(key, value.asString(""));
        } else {
            throw wrong(key, "must be a single value");
        }
    }

    /** Returns all keys that were not read yet as {@link #others} does, each with its values. */
    public Map<String, List<String>> lists() {
        final Map<String, List<String>> lists = new TreeMap<>();
        node.properties().stream().filter(entry -> known.add(entry.getKey()))
                .forEach(entry -> collect(entry.getKey(), entry.getValue(), lists));
        return lists;
    }

    private void collect(final String key, final JsonNode value,
            final Map<String, List<String>> lists) {
        if (value.isObject() && !value.isEmpty()) {
            value.properties().forEach(entry ->
                    collect(key + '.' + entry.getKey(), entry.getValue(), lists));
            return;
        }
        final List<String> values = (value.isArray() ? value.valueStream() : Stream.of(value))
                .map(each -> each.isValueNode() ? each.asString("") : "").toList();
        if (values.isEmpty() || values.contains("")) {
            throw wrong(key, "must be a value or a list of values");
        }
        if (lists.put(key, values) != null) {
            throw wrong(key, "is given twice; leave one out");
        }
    }

    /** Throws if the table has a key that was never read, and so is unknown. */
    public void requireNoMore() {
        node.propertyNames().forEach(key -> {
            if (!known.contains(key)) {
                throw wrong(key, "is not a key of " + (path.isEmpty() ? kind : "[" + path
                        .replaceAll("\\[\\d+\\]", "") + "]") + "; did you mean "
                        + TypoSuggestion.to(key, known) + "? Keys here: "
                        + String.join(", ", known));
            }
        });
    }

    /** An error for a key of this table, in one sentence. */
    public BadInputException wrong(final String key, final String what) {
        return wrongAt(key, (key.isEmpty() ? path : key) + " " + what);
    }

    /** Creates an error with a whole sentence, at the line of that key or else of the table. */
    public BadInputException wrongAt(final String key, final String sentence) {
        return new BadInputException(file + ", line " + lineOf(key) + ": " + sentence);
    }
}
