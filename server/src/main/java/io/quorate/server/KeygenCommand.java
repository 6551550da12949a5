package io.quorate.server;

import io.quorate.security.KeyException;
import io.quorate.security.OwnKey;
import io.quorate.security.PeerKey;
import io.quorate.security.Right;
import io.quorate.security.TrustedKey;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate keygen}: makes a private key, and prints its line for lists of keys. */
@Command(name = "keygen",
        header = "Makes a private key, and prints the line by which others trust it.",
        synopsisHeading = "%nUsage: ",
        description = """

        FILE gets the private key, for security.key; only this user may read it, and it is never
        overwritten. The line that is printed has no secret: add it to the list that members name
        as security.keys. Clients need only the members' lines. See docs/SECURITY.md.
        """,
        footer = """

        Examples:
          quorate keygen alpha.key member 1 >> keys
          quorate keygen shop.key write >> keys
          quorate keygen shop-new.key write --name shop >> keys    a second key of shop
          quorate keygen shop.key write --show                     the line again""")
public final class KeygenCommand extends Verb {
    @Parameters(index = "0", paramLabel = "FILE", description = "A new file for the private key.")
    private Path file;

    @Parameters(index = "1..*", paramLabel = "RIGHT", description = "read (the default), write,"
            + " admin, or member and its id. Each includes those before it.")
    private List<String> right = List.of();

    @Option(names = "--name", paramLabel = "NAME", description = "The key's holder in logs and"
            + " for state machines; by default FILE's name without its ending.")
    private String name;

    @Option(names = "--show", description = "Makes no key: prints the line of the one in FILE.")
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
            throw new BadInputException(e.getMessage() + ", by --name", e);
        }
        return right.isEmpty() ? reader
                : TrustedKey.parse(key + " " + holder + " " + String.join(" ", right));
    }
}
