package io.quorate.server;

import io.quorate.security.KeyException;
import io.quorate.security.OwnKey;
import io.quorate.security.PeerKey;
import io.quorate.security.Right;
import io.quorate.security.TrustedKey;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate keygen}: makes a private key, and prints its line for lists of keys. */
@Command(name = "keygen",
        header = "Creates a private key, and prints its line for the list of trusted keys.",
        synopsisHeading = "%nUsage: ",
        description = """

        Writes the private key to FILE, for use as security.key. Only the current user can read
        FILE, and an existing file is never overwritten. The printed line contains no secret: add it
        to the list that the members name in security.keys. Clients need only the members' lines.
        See docs/operate/security.md.
        """,
        footer = """

        Examples:
          quorate keygen alpha.key member 1 >> keys
          quorate keygen shop.key write >> keys
          quorate keygen shop-new.key write --name shop >> keys    a second key for shop
          quorate keygen shop.key write --show                     print the line again""")
public final class KeygenCommand extends Verb {
    @Parameters(index = "0", paramLabel = "FILE", description = "A new file for the private key.")
    private Path file;

    @Parameters(index = "1..*", paramLabel = "RIGHT", description = "read (the default), write,"
            + " admin, or member followed by its id. Each right includes the ones before it.")
    private List<String> right = List.of();

    @Option(names = "--name", paramLabel = "NAME", description = "The name of the key's holder, as"
            + " logs and state machines see it. Default: FILE's name without its extension.")
    private String name;

    @Option(names = "--show", description = "Prints the line for the existing key in FILE.")
    private boolean isShown;

    @Override
    public Integer call() {
        try {
            final OwnKey key = isShown ? OwnKey.load(file) : OwnKey.generate();
            final TrustedKey line = line(key.publicKey());
            if (!isShown) {
                key.store(file);
            }
            out().println(line);
            return ExitCode.OK;
        } catch (final KeyException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private TrustedKey line(final PeerKey key) {
        final String holder = name != null ? name
                : String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.[^.]*$", "");
        final TrustedKey reader;
        try {
            reader = TrustedKey.client(key, holder, Right.READ);
        } catch (final KeyException e) {
            throw new BadInputException(e.getMessage() + " with --name", e);
        }
        return right.isEmpty() ? reader
                : TrustedKey.parse(key + " " + holder + " " + String.join(" ", right));
    }
}
