package io.quorate.server.cli;

import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Takes the next argument as an option's value, even if it looks like an option, or is "--". */
public final class AnyText implements IParameterConsumer {
    @Override
    public void consumeParameters(final Stack<String> unread, final ArgSpec option,
            final CommandSpec verb) {
        if (unread.isEmpty()) {
            throw new ParameterException(verb.commandLine(), option.paramLabel() + " is missing");
        }
        option.setValue(unread.pop());
    }
}
