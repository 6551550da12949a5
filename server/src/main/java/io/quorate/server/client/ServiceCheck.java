package io.quorate.server.client;

import io.quorate.client.QueryFailedException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.BuiltInServices.Support;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import java.util.Arrays;

/**
 * Refuses a verb if the cluster's state machine does not serve it. That costs one round trip on the
 * verb's own connection. A member that cannot say gets a query, which stops no state machine.
 */
final class ServiceCheck {
    /** A query without an operation, and the reply of both stores to it. */
    private static final byte[] PROBE = new byte[KeyValue.HEAD_LENGTH];
    private static final byte[] MALFORMED = {5, 0};

    private ServiceCheck() {
    }

    static void requireStore(final QuorateClient client) {
        final Support store = servicesOf(client).store();
        if (store == Support.NO || store == Support.UNKNOWN && !answersAsStore(client)) {
            throw new BadInputException("this cluster does not serve the key-value store of"
                    + " \"quorate node\", so nothing was done; its members run a state machine of"
                    + " their own: use that one's client, or check that FILE names the right"
                    + " cluster");
        }
    }

    /** The library of locks begins with a query of its own. */
    static void requireLocks(final QuorateClient client) {
        if (servicesOf(client).locks() == Support.NO) {
            throw new BadInputException("this cluster has no locks or watches, so nothing was done;"
                    + " launch its members with Coordinator.around(stateMachine), or check that"
                    + " FILE names the right cluster");
        }
    }

    private static BuiltInServices servicesOf(final QuorateClient client) {
        return ClusterAccess.join(client.calls().services());
    }

    private static boolean answersAsStore(final QuorateClient client) {
        try {
            return Arrays.equals(MALFORMED,
                    ClusterAccess.join(client.read(ReadLevel.LOCAL, PROBE)).bytes());
        } catch (final CommandFailedException e) {
            if (e.call() instanceof QueryFailedException) {
                return false;
            }
            throw e;
        }
    }
}
