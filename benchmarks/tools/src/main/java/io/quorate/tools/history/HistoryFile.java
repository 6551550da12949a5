package io.quorate.tools.history;

import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.check.KeyValueCall;
import io.quorate.check.KeyValueCall.Kind;
import io.quorate.check.Operation;
import io.quorate.server.cli.BadInputException;
import io.quorate.tools.history.HistoryLine.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Reads and writes a history: a JSON object on each line, in the order of the calls.
 * <pre>
 *   {"client":3,"op":"cas","key":"k1","value":17,"expect":12,"result":true,
 *    "call":1200345,"return":1400678,"outcome":"ok"}
 * </pre>
 * Values are whole numbers, {@code null} for a key without one; times are nanoseconds of one clock,
 * {@code return} is null where the outcome is unknown. {@code result} is what a get found, or
 * whether a compare-and-set found what it expected.
 */
final class HistoryFile {
    private HistoryFile() {
    }

    /** Writes a history to a file. */
    public static void write(final Path file, final List<HistoryLine> lines) throws IOException {
        Files.write(file, lines.stream().map(HistoryFile::json).toList());
    }

    static String json(final HistoryLine line) {
        final Operation<KeyValueCall> operation = line.operation();
        final KeyValueCall call = operation.call();
        return JsonNodeFactory.instance.objectNode()
                .put("client", operation.client())
                .put("op", ParameterLabels.of(call.kind()))
                .put("key", operation.key())
                .put("value", call.kind() == Kind.GET ? null : value(call.value()))
                .put("expect", call.kind() == Kind.CAS ? value(call.expect()) : null)
                .putPOJO("result", line.outcome() != Outcome.OK ? null : switch (call.kind()) {
                    case GET -> value(call.result());
                    case PUT -> null;
                    case CAS -> call.result() == 1;
                })
                .put("call", operation.callNs())
                .put("return", operation.isAnswered() ? operation.returnNs() : null)
                .put("outcome", ParameterLabels.of(line.outcome()))
                .toString();
    }

    private static Long value(final long value) {
        return value == KeyValueCall.ABSENT ? null : value;
    }

    /**
     * Reads a history from a file.
     *
     * @throws BadInputException if a line is malformed
     */
    public static List<HistoryLine> read(final Path file) throws IOException {
        final List<String> lines = Files.readAllLines(file);
        return IntStream.range(0, lines.size()).filter(i -> !lines.get(i).isBlank())
                .mapToObj(i -> new HistoryLineParser(file + ", line " + (i + 1), lines.get(i)))
                .map(HistoryLineParser::read).toList();
    }

    /** Parses one line of a history, and describes what is wrong with it. */
    private static final class HistoryLineParser {
        private static final ObjectMapper MAPPER = new ObjectMapper();

        private final String where;
        private final JsonNode object;

        HistoryLineParser(final String where, final String text) {
            this.where = where;
            try {
                object = Objects.requireNonNull(MAPPER.readTree(text));
            } catch (final JacksonException e) {
                throw wrong("is not a JSON object: " + e.getOriginalMessage(), e);
            }
        }

        HistoryLine read() {
            final Kind kind = word("op", Kind.values());
            final Outcome outcome = word("outcome", Outcome.values());
            final JsonNode returned = object.path("return");
            final boolean isOpen = outcome == Outcome.UNKNOWN || returned.isNull();
            if (outcome == Outcome.OK && isOpen) {
                throw wrong("has outcome ok but no return time", null);
            }
            return new HistoryLine(new Operation<>((int) number("client"),
                    object.path("key").asString(""),
                    call(kind, outcome), number("call"),
                    isOpen ? Operation.NEVER : number("return")),
                    outcome);
        }

        private KeyValueCall call(final Kind kind, final Outcome outcome) {
            final KeyValueCall asked = switch (kind) {
                case GET -> KeyValueCall.get();
                case PUT -> KeyValueCall.put(number("value"));
                case CAS -> KeyValueCall.cas(value("expect"), number("value"));
            };
            return outcome != Outcome.OK ? asked : asked.answered(switch (kind) {
                case GET -> value("result");
                case PUT -> 0;
                case CAS -> truth("result") ? 1 : 0;
            });
        }

        private <E extends Enum<E>> E word(final String field, final E[] words) {
            final String text = object.path(field).asString("");
            final List<String> known = Stream.of(words).map(ParameterLabels::of).toList();
            if (!known.contains(text)) {
                throw wrong("has " + field + " '" + text + "', which is not one of " + known, null);
            }
            return words[known.indexOf(text)];
        }

        private long value(final String field) {
            return object.path(field).isNull() ? KeyValueCall.ABSENT : number(field);
        }

        private long number(final String field) {
            if (!object.path(field).isIntegralNumber() || !object.path(field).canConvertToLong()) {
                throw wrong("needs a whole number in the field " + field, null);
            }
            return object.path(field).asLong();
        }

        private boolean truth(final String field) {
            if (!object.path(field).isBoolean()) {
                throw wrong("needs true or false in the field " + field, null);
            }
            return object.path(field).asBoolean();
        }

        private BadInputException wrong(final String sentence, final Throwable cause) {
            return new BadInputException(where + " " + sentence, cause);
        }
    }
}
