package io.quorate.internal.aeron.member;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.member.ReplyPublications.ToClient;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The clients of a member with {@code security = off}. A client begins with
 * {@link io.quorate.wire.ClientRequest#CONNECT}. The member accepts its further requests only when
 * the publication for the replies is connected. A client's number is its Aeron session id.
 */
final class UnencryptedClients extends ClientFacingEndpoint {
    private final ControlledFragmentAssembler assembler =
            new ControlledFragmentAssembler(this::onFrame);
    private final Int2ObjectHashMap<ToClient> bySession = new Int2ObjectHashMap<>();

    UnencryptedClients(final MemberAddresses endpoints, final ReplyPublications replies,
            final long clusterId) {
        super(endpoints, replies, clusterId);
    }

    @Override
    ControlledFragmentHandler fragments() {
        return assembler;
    }

    @Override
    void onGone(final Image image) {
        assembler.freeSessionBuffer(image.sessionId());
        final ToClient gone = bySession.remove(image.sessionId());
        if (gone != null) {
            gone.close();
        }
    }

    private Action onFrame(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        if (hasFailed()) {
            return Action.ABORT;
        }
        final ToClient known = bySession.get(header.sessionId());
        if (isConnect(buffer, offset, length)) {
            if (known == null || known.isRefused()) {    // clients repeat it until they get a reply
                connect(header.sessionId(), known != null);
            }
        } else if (known == null || known.isAnswerable()) {
            deliver(header.sessionId() & 0xffff_ffffL, buffer, offset, length);
        } else {
            return Action.ABORT;                 // a later poll gets it again
        }
        return Action.CONTINUE;
    }

    private void connect(final int sessionId, final boolean hasPlace) {
        final HandshakeReturnAddress address = addressOfConnect();
        if (address != null && (hasPlace || replies.hasRoomBeside(bySession.size()))) {
            final ToClient opened = replies.open(address);
            if (opened != null) {
                bySession.put(sessionId, opened);
            }
        }
    }

    @Override
    boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final ToClient to = bySession.get((int) client);
        if (to == null) {
            return replies.lost();
        }
        message.seal(length);
        return to.reply(message.buffer(), message.fixedLength(), body, offset, length);
    }
}
