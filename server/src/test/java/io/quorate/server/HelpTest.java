package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code --help} prints. */
class HelpTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get         | get [OPTIONS] KEY
            members add | members add [OPTIONS] ID HOST:PORT [observer]
            lock        | lock NAME [OPTION...] -- COMMAND...
            """)
    void theUsageOfAClientActionNamesTheFileOnce(final String action, final String usage) {
        final StringWriter help = new StringWriter();
        final PrintWriter out = new PrintWriter(help, true);

        assertEquals(ExitCode.OK, new CommandRunner(out, out, UnaryOperator.identity())
                .run(Main.commands(), ("client f " + action + " --help").split(" ")));
        assertTrue(help.toString().lines().toList().contains("Usage: quorate client FILE " + usage),
                help::toString);
    }

    @Test
    void theHelpOfAClientActionNeedsNoFileButTheActionDoes() {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);

        assertEquals(ExitCode.OK, Main.run(out, out, "client", "get", "--help"));
        assertTrue(text.toString().contains("Usage: quorate client FILE get"), text::toString);
        assertEquals(ExitCode.BAD_INPUT, Main.run(out, out, "client", "get", "key"));
        assertTrue(text.toString().contains("Missing required parameter: 'FILE'"), text::toString);
    }

    @Test
    void helpWithAVerbShowsTheHelpOfThatVerb() {
        final StringWriter help = new StringWriter();
        final PrintWriter out = new PrintWriter(help, true);

        assertEquals(ExitCode.OK, Main.run(out, out, "help", "client"));
        assertTrue(help.toString().contains("Usage: quorate client FILE ACTION"), help::toString);
        assertEquals(ExitCode.OK, Main.run(out, out, "help", "client", "get"));
        assertTrue(help.toString().contains("Usage: quorate client FILE get"), help::toString);
        assertEquals(ExitCode.OK, Main.run(out, out, "help", "members", "add"));
        assertTrue(help.toString().contains("client FILE members add"), help::toString);
    }

    @Test
    void anActionOfAShortFormShowsItsHelpWithoutAFile() {
        final StringWriter help = new StringWriter();
        final PrintWriter out = new PrintWriter(help, true);

        assertEquals(ExitCode.OK, Main.run(out, out, "members", "add", "4", "--help"));

        assertTrue(help.toString().contains("Usage: quorate client FILE members add"),
                help::toString);
    }

    @Test
    void helpNeverRunsTheActionAndNamesTheWordsThatItIgnores() {
        final StringWriter help = new StringWriter();
        final PrintWriter out = new PrintWriter(help, true);

        assertEquals(ExitCode.OK, Main.run(out, out, "help", "client", "f", "put", "--", "k"));

        assertTrue(help.toString().contains("Usage: quorate client FILE put"), help::toString);
        assertTrue(help.toString().contains("help ignores \"k\""), help::toString);
    }
}
