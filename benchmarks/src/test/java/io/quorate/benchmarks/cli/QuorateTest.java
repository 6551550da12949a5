package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorateTest {
    private static final List<String> FOR_USERS = List.of("quick", "tune", "run", "compare",
            "report", "node", "client", "list", "peers", "scenario", "sim", "doctor",
            "init", "keygen", "backup", "recover");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"", "--help", "help"})
    void helpNamesTheVerbsTheExitCodesAndExamples(final String typed) {
        assertEquals(0, run(typed));

        for (final String taught : new String[] {"quick", "run", "compare", "report", "node",
            "list", "help --all", "Exit codes:", "bad input", "Examples:"}) {
            assertTrue(out.toString().contains(taught), taught + " in " + out);
        }
    }

    @Test
    void helpWithAVerbShowsItsHelpAndSaysWhichWordsItIgnores() {
        assertEquals(0, run("help client get"));
        assertTrue(out.toString().contains("quorate client FILE get"), out::toString);
        assertEquals("", err.toString());

        assertEquals(0, run("help compare -- a"));
        assertTrue(out.toString().contains("quorate compare"), out::toString);
        assertEquals("quorate: help ignores \"-- a\", which is not an action of"
                + " \"quorate compare\"", err.toString().strip());
    }

    @Test
    void helpListsOnlyTheVerbsForUsersAndBeginsWithThePathThroughTheSuite() {
        assertEquals(0, run("help"));

        assertEquals(FOR_USERS, listedVerbs());
    }

    @ParameterizedTest
    @ValueSource(strings = {"help --all", "--help --all"})
    void helpWithAllAddsEveryOtherVerb(final String typed) {
        assertEquals(0, run(typed));

        final List<String> listed = listedVerbs();
        assertEquals(FOR_USERS, listed.subList(0, FOR_USERS.size()));
        assertEquals(List.of("history", "endure", "gate", "publish", "status", "members"),
                listed.subList(FOR_USERS.size(), listed.size()));
        new Quorate(new PrintWriter(out), new PrintWriter(err)).commands(any -> true)
                .getSubcommands().keySet().forEach(verb -> assertTrue(listed.contains(verb), verb));
        assertEquals("", err.toString());
    }

    private List<String> listedVerbs() {
        // In Git Bash, picocli prints the verbs in bold.
        return Pattern.compile("(?m)^  ([a-z]+) {2,}[A-Z]")
                .matcher(out.toString().replaceAll("\\e\\[\\d+m", "")).results()
                .map(found -> found.group(1)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"quick", "run", "compare", "report", "node", "list", "sim", "scenario"})
    void everyVerbExplainsItself(final String verb) {
        assertEquals(0, run(verb + " --help"));

        assertTrue(out.toString().contains("quorate " + verb), out.toString());
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "run NoSuchThing               | no benchmark's name matches NoSuchThing; did you mean",
        "run Floor -p windows=1        | no selected benchmark has a parameter windows; their",
        "run Commit -p storage=memory  | durability = page-cache is not possible with",
        "run Failover -p nodes=2       | nodes=2 has no majority once a member is down: use 3 or",
        "run Floor -rff x.json         | -rf and -rff cannot be used, because JMH's JSON is saved",
        "run --name a/b Floor          | --name a/b is not a valid folder name: use letters, digi",
        "run RemoteCommits             | RemoteCommits does not fit this command: only RemoteComm",
        "run Floor --cluster no-such    | no-such does not exist; check the path",
        "scenario leader-lost --injector x | --injector needs --cluster FILE; members that the",
        "run Floor -wi                 | JMH does not understand the arguments: ",
        "list NoSuchThing              | no benchmark's name matches NoSuchThing; did you mean",
        "compare only-one              | there is nothing to compare only-one with; name a second",
        "compare no-a no-b             | no-a is not a preset, a .toml or .properties file, or a",
        "compare raft-default .        | cannot compare recorded runs with configurations: raft-d",
        "compare . .                   | . is not a run folder: it has no run.json; name a folder",
        "compare wan wan --budget soon | 'soon' is not a duration, as it must be a whole number",
        "compare wan wan --ab-forks 1  | compare needs 2 or more forks",
        "compare wan nodes=2           | nodes=2 has no majority once a member is down: use 3 ",
        "run Failover --config wam     | wam is not a preset, a .toml or .properties file, or a",
        "node no-such.properties       | no-such.properties does not exist; check the path",
        "quick --fast                  | Unknown option: '--fast'; see \"quorate quick --help\"",
        "sim                           | sim needs --seeds N to run N seeds, or --seed S to repla",
        "sim --seeds 0                 | --seeds must be 1 or more, not 0",
        "sim --seeds 1 --nodes 8       | --nodes must be 1 to 7, not 8",
        "sim --seed 1 --minutes 0      | --minutes must be 1 or more, not 0",
        "sim --seed x                  | Invalid value for option '--seed': 'x' is not a long; see",
        "No.*Thing                     | no benchmark's name matches No.*Thing; did you mean",
        "comprae a b                   | comprae is not a verb or a benchmark; did you mean compa",
        "FailovrTime                   | FailovrTime is not a verb or a benchmark; did you mean F",
        "run CommitLatency -p rate=ten | rate=ten is not a whole number, or is too large; use only",
        "run Floor -f 0                | -f 0 cannot be recorded, because only forks write laten",
        "run FailoverTime -prof async  | -prof async cannot be used with io.quorate.benchmarks.F",
        "compare wan wan --benchmark X | no benchmark's name matches X; did you mean",
    })
    void badInputIsOneSentenceAndExitCodeTwo(final String typed, final String sentence) {
        assertEquals(2, run(typed));

        assertTrue(err.toString().startsWith("quorate: " + sentence), err.toString());
        assertEquals(1, err.toString().lines().count(), err.toString());
    }

    @Test
    void listFitsOnAScreenAndDescribesABenchmarkThatIsNamed() {
        assertEquals(0, run("list"));
        assertTrue(out.toString().startsWith("ElectionLatency "), out.toString());
        assertTrue(out.toString().lines().count() <= 24, out.toString());

        assertEquals(0, run("list FailoverTime"));
        assertTrue(out.toString().contains(" durability=page-cache"), out.toString());
    }

    private int run(final String typed) {
        final String[] arguments = typed.isEmpty() ? new String[0] : typed.split(" ");
        return new Quorate(new PrintWriter(out, true), new PrintWriter(err, true)).run(arguments);
    }
}
