package io.quorate.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.StringWriter;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON object, with its fields in the order in which they were set. A value is null, text, a
 * whole number, a boolean, an enum constant, a list, a map or another object. The constant
 * {@code PRE_CANDIDATE} is written as {@code "pre-candidate"}.
 */
public final class Json {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Sets a field. */
    public Json with(final String name, final Object value) {
        fields.put(name, value);
        return this;
    }

    /**
     * Sets a field to bytes read as UTF-8, or to null. If they are not UTF-8, a second field, with
     * "Base64" after the name, has them without loss.
     */
    public Json withBytes(final String name, final byte[] bytes) {
        with(name, bytes == null ? null : new String(bytes, UTF_8));
        return bytes == null || isText(bytes) ? this
                : with(name + "Base64", Base64.getEncoder().encodeToString(bytes));
    }

    /** Whether a JSON string can carry these bytes without loss. */
    public static boolean isText(final byte[] bytes) {
        return Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
    }

    /** Sets all fields of another object. */
    public Json withAll(final Json other) {
        fields.putAll(other.fields);
        return this;
    }

    /** The object in one line. */
    @Override
    public String toString() {
        final StringWriter text = new StringWriter();
        try (JsonGenerator out =
                new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            write(fields, out);
        }
        return escapeControls(text.toString());
    }

    /** JSON allows DEL and the control codes beyond ASCII in strings, but terminals obey them. */
    private static String escapeControls(final String json) {
        final StringBuilder escaped = new StringBuilder(json.length());
        json.codePoints().forEach(next -> {
            if (Printable.isUnsafe(next)) {
                escaped.append(String.format(Locale.ROOT, "\\u%04X", next));
            } else {
                escaped.appendCodePoint(next);
            }
        });
        return escaped.toString();
    }

    private static void write(final Object value, final JsonGenerator out) {
        switch (value) {
            case null -> out.writeNull();
            case String text -> out.writeString(text);
            case Number number -> out.writeNumber(number.toString());
            case Boolean truth -> out.writeBoolean(truth);
            case Enum<?> constant ->
                out.writeString(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            case Json object -> write(object.fields, out);
            case Map<?, ?> map -> {
                out.writeStartObject();
                map.forEach((name, field) -> write(field, out.writeName(name.toString())));
                out.writeEndObject();
            }
            case Collection<?> list -> {
                out.writeStartArray();
                list.forEach(element -> write(element, out));
                out.writeEndArray();
            }
            default -> throw new IllegalArgumentException("JSON has no " + value.getClass());
        }
    }
}
