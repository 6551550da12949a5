package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Which arguments of a client verb are options, and which are data. */
class DataArgumentsTest {
    private static final CommandLine COMMANDS = Main.commands();

    private static ParseResult parse(final String... arguments) {
        return CommandRunner.takingArgumentsAsTyped(COMMANDS)
                .parseArgs(Stream.concat(Stream.of("client", "FILE"), Stream.of(arguments))
                        .toArray(String[]::new)).subcommand().subcommand();
    }

    private static List<String> data(final ParseResult verb) {
        return verb.commandSpec().positionalParameters().stream()
                .filter(data -> data.getValue() != null).flatMap(DataArgumentsTest::values)
                .toList();
    }

    private static Stream<String> values(final ArgSpec argument) {
        final Object value = argument.getValue();
        final List<?> all = value instanceof List<?> list ? list : List.of(value);
        return all.stream().map(String.class::cast);
    }

    private static List<String> valueOf(final ParseResult verb, final String option) {
        return values(verb.commandSpec().findOption(option)).toList();
    }

    @Test
    void anythingIsDataAfterTwoDashesAndAsTheValueOfAnOption() {
        final AwkwardData random = new AwkwardData(1);
        Stream.concat(AwkwardData.STARTS.stream(), Stream.generate(random::next).limit(100))
                .map(AwkwardData::asArgument).forEach(DataArgumentsTest::assertIsData);
    }

    private static void assertIsData(final String any) {
        for (final String verb : List.of("get", "delete", "list", "watch")) {
            assertEquals(List.of(any), data(parse(verb, "--", any)));
        }
        assertEquals(List.of(any, any), data(parse("put", "--", any, any)));
        assertEquals(List.of(any, any, any), data(parse("cas", "--", any, any, any)));
        assertEquals(List.of(any),
                valueOf(parse("list", "--after", any), "after"));
        assertEquals(List.of(any),
                valueOf(parse("list", "--after=" + any), "after"));
    }

    @Test
    void anyTextNamesALockOrAnOwner() {
        for (final String any : AwkwardData.STARTS) {
            final ParseResult lock = parse("lock", "--owner", any, "--", any, any, any);

            assertEquals(List.of(any, any, any), data(lock));
            assertEquals(List.of(any), valueOf(lock, "owner"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put token -1 --json                   | token -1                  | --json
            cas --timeout=1s k -1.5 v             | k -1.5 v                  | --timeout
            put k -- --json                       | k --json                  | ''
            delete @pom.xml                       | @pom.xml                  | ''
            put -h                                | ''                        | --help
            lock job --wait 1s -- ls --help       | job ls --help             | --wait
            lead job git log --json -h -- f       | job git log --json -h -- f | ''
            """)
    void optionsEndAtTwoDashesAndWhereACommandBegins(final String typed, final String data,
            final String options) {
        final ParseResult verb = parse(typed.split(" "));

        assertEquals(data, String.join(" ", data(verb)));
        assertEquals(options, String.join(" ",
                verb.matchedOptions().stream().map(OptionSpec::longestName).toList()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"put k --help", "put -V v", "put k --json", "put k --", "put k -hT3x",
        "cas k v -h", "cas k v --jsno", "list --after", "put k v w", "lock -h -- ls",
        "lock -n job -- ls", "lock job --wiat 1s -- ls", "report -hx.zip", "backup save -Vx"})
    void whatCouldMeanTwoThingsIsRefused(final String typed) {
        final Run run = Run.of(("client FILE " + typed).split(" "));

        assertEquals(ExitCode.BAD_INPUT, run.code(), run.toString());
        assertTrue(run.err().endsWith(" --help\"\n"), run.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock a\377 -- ls", "lock a --owner a\377 -- ls", "report a\377"})
    void aNameThatIsNotTextIsRefused(final String typed) {
        final Run run = Run.of(AwkwardData.asArgument("client FILE " + typed).split(" "));

        assertEquals(ExitCode.BAD_INPUT, run.code());
        assertTrue(run.err().contains("has bytes that are not valid"), run.err());
    }
}
