package io.quorate.server.cli;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Separates a verb's options from its data, so that picocli does not guess by a leading dash. An
 * argument is an option only if it has the exact name of one. Options end at {@code --}, and where
 * a guarded command begins. An argument that could be either is refused.
 */
public final class DataArguments {
    /** Ends the options for picocli. No argument of a process can contain it. */
    private static final String END_OF_OPTIONS = "\0--";
    private static final Pattern LONG_OPTION = Pattern.compile("(?s)--[a-z][a-z0-9-]*(=.*)?");

    private final CommandSpec verb;
    private final Deque<String> unread;
    private final List<String> options = new ArrayList<>();
    private final List<String> data = new ArrayList<>();
    /** The most data arguments that the verb takes, not counting a guarded command. */
    private final int capacity;
    private final boolean takesCommand;
    /** An option such as --help in a place where data could stand; null if there is none. */
    private String doubtfulHelp;

    private DataArguments(final CommandSpec verb, final Deque<String> unread) {
        this.verb = verb;
        this.unread = unread;
        takesCommand = verb.positionalParameters().stream().anyMatch(DataArguments::isCommand);
        capacity = verb.positionalParameters().stream().filter(next -> !isCommand(next))
                .mapToInt(next -> next.arity().max()).sum();
    }

    private static boolean isCommand(final ArgSpec parameter) {
        return parameter.arity().max() == Integer.MAX_VALUE;
    }

    /** Returns the options, then {@link #END_OF_OPTIONS}, then the data. */
    private List<String> separate() {
        while (!unread.isEmpty()) {
            read(unread.remove());
        }
        if (doubtfulHelp != null && !data.isEmpty() && (takesCommand || data.size() < capacity)) {
            throw refusal("'" + doubtfulHelp + "' is treated as an option only when there are no"
                    + " other arguments");
        }
        final List<String> all = new ArrayList<>(options);
        all.add(END_OF_OPTIONS);
        all.addAll(data);
        return all;
    }

    private void read(final String argument) {
        final OptionSpec option = verb.optionsMap().get(argument.startsWith("--")
                ? argument.split("=", 2)[0] : argument);
        if (argument.equals("--")) {
            if (unread.isEmpty() && !data.isEmpty() && data.size() < capacity) {
                throw refusal("nothing follows '--'");
            }
            readRestAsData();
        } else if (option != null) {
            readOption(option, argument);
        } else if (LONG_OPTION.matcher(argument).matches()) {
            throw unknownOption(argument);
        } else {
            data.add(argument);
            if (data.size() > capacity) {
                readSurplus();
            }
        }
    }

    private void readOption(final OptionSpec option, final String argument) {
        if (option.arity().min() == 0) {
            options.add(argument);
            if ((option.usageHelp() || option.versionHelp()) && data.size() < capacity) {
                doubtfulHelp = argument;
            }
        } else if (argument.contains("=")) {
            options.addAll(List.of(argument.split("=", 2)));
        } else if (unread.isEmpty()) {
            throw new ParameterException(verb.commandLine(), "Missing required parameter for"
                    + " option '" + argument + "' (" + option.paramLabel() + ")");
        } else {
            options.addAll(List.of(argument, unread.remove()));
        }
    }

    /** Surplus data begins the guarded command, unless a mistyped option has caused it. */
    private void readSurplus() {
        for (final String argument : data) {
            if (argument.matches("(?s)-\\D.*")) {
                throw unknownOption(argument);
            }
        }
        if (takesCommand) {
            readRestAsData();
        }
    }

    private void readRestAsData() {
        data.addAll(unread);
        unread.clear();
    }

    private ParameterException unknownOption(final String argument) {
        return refusal("Unknown option: '" + argument + "'");
    }

    private ParameterException refusal(final String reason) {
        return new ParameterException(verb.commandLine(),
                reason + "; if it is data, put -- before it");
    }

    /** Applies to each client verb whose first parameter is a key or a name. */
    public static final class Preprocessor implements IParameterPreprocessor {
        @Override
        public boolean preprocess(final Stack<String> arguments, final CommandSpec verb,
                final ArgSpec unused, final Map<String, Object> info) {
            verb.parser().posixClusteredShortOptionsAllowed(false);     // -hx is not -h in any verb
            if (takesData(verb)) {
                verb.parser().endOfOptionsDelimiter(END_OF_OPTIONS)
                        .allowOptionsAsOptionParameters(true)
                        .allowSubcommandsAsOptionParameters(true);
                Collections.reverse(arguments);                         // the first was on top
                final List<String> separated =
                        new DataArguments(verb, new ArrayDeque<>(arguments)).separate();
                arguments.clear();
                arguments.addAll(separated);
                Collections.reverse(arguments);
            }
            return false;
        }

        private static boolean takesData(final CommandSpec verb) {
            return verb.subcommands().isEmpty() && verb.positionalParameters().stream().limit(1)
                    .map(ArgSpec::type)
                    .anyMatch(type -> type == String.class || type == BinaryArgument.class);
        }
    }
}
