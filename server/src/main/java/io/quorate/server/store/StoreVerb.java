package io.quorate.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Printable;
import io.quorate.server.client.ClientVerb;
import java.util.Base64;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** An action whose arguments are keys and values, which may be any bytes. */
@Command(footer = "%nIn a script, put the options first, then --, then keys and values.")
abstract class StoreVerb extends ClientVerb {
    @Option(names = "--base64", description = "The keys and values that you give are in Base64.")
    private boolean isBase64;

    /** As {@link #bytesOf}, for a key that may have been copied from a list. */
    final byte[] bytesOfListed(final String argument) {
        return isBase64 || client().isJson() ? bytesOf(argument)
                : Printable.unquote(argument.getBytes(UTF_8));
    }

    /** Returns the key or value that an argument stands for. */
    final byte[] bytesOf(final String argument) {
        try {
            return isBase64 ? Base64.getDecoder().decode(argument) : argument.getBytes(UTF_8);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(Printable.line(argument) + " is not Base64; with"
                    + " --base64, encode every key and value", e);
        }
    }
}
