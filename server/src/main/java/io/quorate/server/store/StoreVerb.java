package io.quorate.server.store;

import io.quorate.server.BadInputException;
import io.quorate.server.cli.BinaryArgument;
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
    final byte[] bytesOfListed(final BinaryArgument argument) {
        return isBase64 || client().isJson() ? bytesOf(argument)
                : Printable.unquote(argument.bytes());
    }

    /** Returns the key or value that an argument stands for. */
    final byte[] bytesOf(final BinaryArgument argument) {
        try {
            return isBase64 ? Base64.getDecoder().decode(argument.bytes()) : argument.bytes();
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(Printable.line(argument.bytes()) + " is not Base64; with"
                    + " --base64, encode every key and value", e);
        }
    }
}
