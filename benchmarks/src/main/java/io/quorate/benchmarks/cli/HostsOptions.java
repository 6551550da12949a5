package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.SshTarget;
import io.quorate.server.cli.BadInputException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The option {@code --hosts} and those that go with it, as a mixin for any verb. */
public final class HostsOptions {
    private static final Pattern HOST = Pattern.compile("([^-=\\s][^=\\s]*)(?:=([^=\\s]+))?");

    @Option(names = "--hosts", paramLabel = "A,B,C", description = "Runs each member on one of"
            + " these hosts over ssh, and the client on this machine. The number of hosts sets the"
            + " number of members. HOST=ADDRESS sets the address at which the others reach a host;"
            + " see docs/measure/other-systems-and-hosts.md#your-own-hosts.")
    private String hosts;

    @Option(names = "--ssh-config", paramLabel = "FILE",
            description = "The ssh configuration file to use instead of ~/.ssh/config.")
    private Path config;

    @Option(names = "--ssh-option", paramLabel = "KEY=VALUE",
            description = "An option for ssh -o, such as Port=2222; may be repeated.")
    private List<String> options = List.of();

    @Option(names = "--hosts-dir", paramLabel = "DIR",
            description = "Where the hosts keep their files during the run; default: /tmp.")
    private String directory = "";

    @Option(names = "--hosts-java", paramLabel = "FILE",
            description = "The path of bin/java on the hosts, if it is not found automatically or"
            + " you want another one.")
    private String java = "";

    /**
     * Returns the number of hosts; 0 without {@code --hosts}.
     *
     * @throws BadInputException if the options are wrong
     */
    public int count() {
        return targets().size();
    }

    /** Returns these options as they can be typed, for the record of a run. */
    public List<String> arguments() {
        final List<String> words = new ArrayList<>();
        add(words, "--hosts", hosts == null ? "" : hosts);
        add(words, "--ssh-config", config == null ? "" : config.toString());
        options.forEach(option -> add(words, "--ssh-option", option));
        add(words, "--hosts-dir", directory);
        add(words, "--hosts-java", java);
        return words;
    }

    private static void add(final List<String> words, final String option, final String value) {
        if (!value.isEmpty()) {
            words.addAll(List.of(option, value));
        }
    }

    /**
     * Logs in to the hosts and prepares them, and prints each step.
     *
     * @throws BadInputException if they cannot be used
     */
    public SshHosts connect(final SshHosts.Traffic traffic, final PrintWriter out) {
        return new SshHosts(targets(), traffic, step -> {
            out.println("# Hosts: " + step);
            out.flush();
        });
    }

    List<SshTarget> targets() {
        if (hosts == null) {
            if (!arguments().isEmpty()) {
                throw new BadInputException(arguments().get(0) + " needs --hosts");
            }
            return List.of();
        }
        final List<SshTarget> targets = new ArrayList<>();
        final Set<String> names = new HashSet<>();
        for (final String entry : hosts.split(",", -1)) {
            final Matcher host = HOST.matcher(entry.strip());
            if (!host.matches()) {
                throw new BadInputException("the --hosts entry '" + entry + "' is not a host; for"
                        + " example: --hosts alpha,me@beta,gamma=10.0.0.3");
            }
            if (!names.add(host.group(1))) {
                throw new BadInputException("--hosts names " + host.group(1) + " twice; each member"
                        + " needs a host of its own");
            }
            targets.add(new SshTarget(host.group(1), forSsh(),
                    host.group(2) == null ? "" : host.group(2), directory, java, "", ""));
        }
        return List.copyOf(targets);
    }

    private List<String> forSsh() {
        final List<String> words = new ArrayList<>();
        if (config != null) {
            if (!Files.isReadable(config) || Files.isDirectory(config)) {
                throw new BadInputException("--ssh-config " + config + " is not a readable file");
            }
            add(words, "-F", config.toAbsolutePath().toString());
        }
        for (final String option : options) {
            if (!option.matches("\\w+[= ].+")) {
                throw new BadInputException("--ssh-option " + option + " is not KEY=VALUE; for"
                        + " example: --ssh-option IdentityFile=my.key");
            }
            if (SshTarget.isForced(option)) {
                throw new BadInputException("--ssh-option " + option + " cannot be set, because a"
                        + " run must neither prompt nor leave a connection open; leave it out");
            }
            add(words, "-o", option);
        }
        return words;
    }
}
