package io.quorate.results;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes the JSON files of a run; a file that cannot be read is named in one sentence.
 */
public final class Json {
    /** With the defaults under which earlier releases wrote and read their runs. */
    private static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) // of a later version
            .enable(SerializationFeature.INDENT_OUTPUT)
            .changeDefaultPropertyInclusion(
                    usual -> usual.withValueInclusion(JsonInclude.Include.NON_NULL)
                            .withContentInclusion(JsonInclude.Include.ALWAYS))
            .build();

    private Json() {
    }

    /** Reads any JSON document; throws if the file is truncated or has trailing content. */
    public static JsonNode tree(final Path file) {
        return read(file, new TypeReference<>() {});
    }

    public static <T> T read(final Path file, final TypeReference<T> type) {
        try {
            final T value = MAPPER.readValue(Files.readString(file), type);
            if (value == null || value instanceof JsonNode node && node.isMissingNode()) {
                throw new ResultsException(file + " is empty; " + REMEDY);
            }
            return value;
        } catch (final JacksonException e) {
            throw new ResultsException(
                    file + " is not valid JSON (" + where(e) + e.getOriginalMessage() + "); "
                            + REMEDY,
                    e);
        } catch (final IOException e) {
            throw unreadable(file, e);
        }
    }

    public static void write(final Path file, final Object value) {
        AtomicFileWriter.replace(file, MAPPER.writeValueAsString(value) + "\n");
    }

    /** Formats a value as JSON on one line. */
    public static String text(final Object value) {
        return MAPPER.writer().without(SerializationFeature.INDENT_OUTPUT)
                .writeValueAsString(value);
    }

    /** What to do about a file that a run wrote and that is not as the run wrote it. */
    public static final String REMEDY =
            "use an untouched copy of the folder or run the benchmark again";

    public static ResultsException unreadable(final Path file, final IOException e) {
        return new ResultsException("cannot read " + file + ": " + reason(e), e);
    }

    /** Describes an I/O failure for the user, with a remedy if one is known. */
    public static String reason(final IOException e) {
        if (String.valueOf(e.getMessage()).matches(".*(No space left|quota exceeded).*")) {
            return "no space left on the disk; free some space and run the command again (add"
                    + " --resume to continue an interrupted run)";
        }
        final String kind = e.getClass().getSimpleName().replace("Exception", "");
        return e.getMessage() == null ? kind : kind + " " + e.getMessage();
    }

    private static String where(final JacksonException e) {
        return e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ";
    }
}
