package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.server.cli.Verb;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

class VerbTest {
    @Command(name = "greet")
    private static final class Greet extends Verb {
        @Parameters
        List<String> names;
        List<String> repeatable;

        @Override
        public Integer call() {
            repeatable = typed();
            return 0;
        }
    }

    @Command(name = "quorate")
    private static final class Program {
    }

    @Test
    void whatWasTypedNamesTheVerbOnceSoThatItCanBeTypedAgain() {
        final Greet greet = new Greet();

        new CommandLine(new Program()).addSubcommand(greet).execute("greet", "Ada", "Alan");

        assertEquals(List.of("Ada", "Alan"), greet.names);
        assertEquals(List.of("greet", "Ada", "Alan"), greet.repeatable);
    }
}
