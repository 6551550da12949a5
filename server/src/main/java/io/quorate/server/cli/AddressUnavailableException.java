package io.quorate.server.cli;

import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.node.NodeConfig;
import io.quorate.port.TransportException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;

/**
 * A member cannot listen at its address: the port is in use, or the host does not have the address.
 * Unlike a wrong file that may pass, so a supervisor should try again.
 */
public final class AddressUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public AddressUnavailableException(final String sentence, final IOException cause) {
        super(sentence, cause);
    }

    public AddressUnavailableException(final TransportException failure) {
        super(failure.getMessage());
    }

    /**
     * Whether a start failed because the member cannot listen at its address. Aeron reports that
     * only as text, so this tries the UDP address itself.
     */
    public static boolean isCauseOf(final TransportException failure, final NodeConfig config) {
        return failure.getCause() instanceof BindException
                || failure.getCause() != null && config.wire().transport().equals("aeron-udp")
                        && config.members().stream().anyMatch(member ->
                                member.id() == config.memberId() && isRefused(ListenAddress
                                .orListed(config.wire().options(), member.address())));
    }

    private static boolean isRefused(final String address) {
        final InetSocketAddress found = Address.parse(address).resolve();
        try (DatagramChannel probe = DatagramChannel.open()) {
            if (!found.isUnresolved()) {
                probe.bind(found);
            }
            return false;
        } catch (final IOException e) {
            return e instanceof BindException;
        }
    }
}
