package io.quorate.server;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE transfer}: see {@link LeadershipTransfers}. */
@Command(name = "transfer", header = "Has another member lead.")
final class TransferCommand extends ClientVerb {
    @Parameters(paramLabel = "ID", arity = "0..1",
            description = "Who is to lead; the best there is unless given.")
    private int id;

    @Override
    void run(final ClusterAccess cluster, final CommandOutput out) {
        new LeadershipTransfers(cluster, id, out).run();
    }
}
