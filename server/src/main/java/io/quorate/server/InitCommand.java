package io.quorate.server;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.node.ConfigException;
import io.quorate.port.TransportException;
import io.quorate.security.KeyException;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate init}: writes the settings and keys of a new cluster. */
@Command(name = "init",
        header = "Writes the settings and keys of a new cluster.",
        synopsisHeading = "%nUsage: ",
        description = """

        Creates a folder for each member, and one for a client with the right admin. Each folder has
        the settings, a private key and the list of all public keys, and works wherever you copy it.
        The cluster gets a random cluster.id. Clients connect over TCP, to each member's port plus
        1000. A member keeps its data in its own folder, unless you set directory.
        """,
        footer = """

        Examples:
          quorate init localhost:9001 localhost:9002 localhost:9003
          quorate init alpha:9001 beta:9001 gamma:9001 --set directory=/var/lib/quorate/member""")
public final class InitCommand extends Verb {
    @Parameters(arity = "1..*", paramLabel = "HOST:PORT",
            description = "The addresses of members 1, 2, 3 and so on.")
    private List<String> addresses;

    @Option(names = "--into", paramLabel = "FOLDER",
            description = "The folder to create. Default: cluster.")
    private Path folder = Path.of("cluster");

    @Option(names = "--set", paramLabel = "KEY=VALUE",
            description = "A setting for all members; see docs/reference/settings.md.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Override
    public Integer call() {
        final ClusterFiles files;
        try {
            files = new ClusterFiles(folder, addresses, settings);
            files.write();
        } catch (final ConfigException | TransportException | KeyException e) {
            throw new BadInputException(e.getMessage(), e);
        } catch (final FileAlreadyExistsException e) {
            throw new BadInputException(e.getFile() + " exists, and keys are never overwritten;"
                    + " name a new folder with --into", e);
        } catch (final IOException e) {
            throw new BadInputException("cannot write " + folder + " ("
                    + FileErrorMessages.describe(e) + "); name another folder with --into", e);
        }
        out().println("Wrote " + folder + ". Copy each member's folder to its host, and start the"
                + " member there:");
        for (int id = 1; id <= addresses.size(); id++) {
            out().println("  quorate node " + files.ofMember(id) + "    # "
                    + addresses.get(id - 1));
        }
        out().println("Then found the cluster, once:");
        out().println("  quorate client " + files.ofClient() + " found");
        return ExitCode.OK;
    }
}
