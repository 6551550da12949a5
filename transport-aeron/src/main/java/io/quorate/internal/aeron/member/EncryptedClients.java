package io.quorate.internal.aeron.member;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.driver.DriverRunner;
import io.quorate.internal.aeron.encryption.EncryptedImage;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.member.ReplyPublications.ToClient;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sealing.HandshakeFrameSender;
import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.security.ClearText;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The clients of a member that has keys. A client begins with a HELLO, into which it seals its
 * address for replies. It gets a publication for the answer on probation, and one of the lasting
 * places only with its first sealed frame. Where clear text is accepted, a client may begin with
 * CONNECT instead, and make a handshake later.
 *
 * <p>A client's number is never used again. It is odd for requests that were sealed, so a request
 * in clear text that still waits in a queue does not gain the rights of a later handshake.
 */
final class EncryptedClients extends ClientFacingEndpoint {
    private static final int ON_PROBATION_MAX = 200;
    private static final long PROBATION_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int OPENED_PER_CYCLE = 2;       // an invoked driver makes their files
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final SealingContext sealing;
    private final DriverRunner runner;
    private final int self;
    private final Runnable hurry;
    private final ControlledFragmentHandler fragments = this::onFragment;
    private final Long2ObjectHashMap<Client> byImage = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Client> served = new Long2ObjectHashMap<>();
    private final List<Client> unsettled = new ArrayList<>();
    private int onProbation;
    private int mayOpen;                                 // in this cycle

    private final class Client extends EncryptedImage implements HandshakeFrameSender {
        private long id;                                 // 0 unless it is served
        private ToClient back;                           // null while it has no publication
        private HandshakeReturnAddress address;
        private long openedNs;
        private boolean isUnsettled;

        Client(final Image image) {
            super(sealing, image,
                    new HandshakeParties(clusterId, HandshakeParties.CLIENT, self,
                            StreamIds.CLIENTS, image.sessionId()),
                    sealing.keyring().clients() == SecurityMode.ACCEPTED);
        }

        @Override
        public void onSealed() {
            if (id == 0 && back != null) {
                serve();
            }
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            if (isClear() && isConnect(buffer, offset, length)) {
                onConnect();
            } else if (id == 0) {
                sealing.reject();
            } else {
                deliver(2 * id + (isSealed() ? 1 : 0), buffer, offset, length);
            }
        }

        /**
         * Handles a clear-text CONNECT. A client with a key sends one too, in case its HELLO is
         * refused.
         */
        private void onConnect() {
            if (back != null && back.isRefused()) {
                disconnect();
            }
            final HandshakeReturnAddress named =
                    back == null && !responder.isShakingHands() ? addressOfConnect() : null;
            if (named != null && replies.hasRoomBeside(served.size())
                    && open(named, System.nanoTime())) {
                serve();
                unsettle();
            }
        }

        @Override
        public void onOther(final DirectBuffer frame, final int offset, final int length) {
            responder.onOther(frame, offset, length, System.nanoTime());
            if (responder.isBusy() || back != null) {
                unsettle();
            }
        }

        private void unsettle() {
            if (!isUnsettled) {
                isUnsettled = true;
                unsettled.add(this);
                hurry.run();
            }
        }

        /**
         * Continues this client's handshake and connection; returns whether there is more to do.
         */
        boolean tend(final long nowNs) {
            responder.tend(nowNs, this);
            final boolean isWithdrawn = id != 0 && !isSealed() && !isClear();
            if (back != null && (isWithdrawn || back.isRefused()
                    || id == 0 && nowNs - openedNs > PROBATION_NS)) {
                disconnect();
                responder.onAnswered();
            }
            if (responder.unanswered() != null) {
                answer(nowNs);
            }
            return responder.isBusy() || back != null && (id == 0 || responder.hasNotice());
        }

        private void answer(final long nowNs) {
            if (back == null && (onProbation == ON_PROBATION_MAX || mayOpen == 0)) {
                return;                                  // waits for its turn
            }
            final HandshakeReturnAddress named =
                    HandshakeReturnAddress.decode(responder.unanswered(), endpoints);
            if (back == null && named != null && replies.hasRoomBeside(served.size())) {
                mayOpen--;
                open(named, nowNs);
            }
            if (back == null || !address.equals(named)
                    || offer(responder.answer(), responder.answer().capacity())) {
                responder.onAnswered();
            }
        }

        @Override
        public boolean offer(final DirectBuffer frame, final int length) {
            final boolean isSent = back != null && back.offer(frame, length);
            if (isSent) {
                runner.onOffered(0);
            }
            return isSent;
        }

        private boolean open(final HandshakeReturnAddress named, final long nowNs) {
            address = named;
            openedNs = nowNs;
            back = replies.open(named);
            onProbation += back == null ? 0 : 1;
            return back != null;
        }

        private void serve() {
            onProbation--;
            id = NUMBERS.incrementAndGet();
            served.put(id, this);
        }

        void disconnect() {
            if (back != null) {
                onProbation -= id == 0 ? 1 : 0;
                served.remove(id);
                back.close();
                back = null;
                id = 0;
            }
        }
    }

    /** {@code hurry} makes the transport call {@link #tend} in its next poll. */
    EncryptedClients(final MemberAddresses endpoints, final ReplyPublications replies,
            final long clusterId, final SealingContext sealing, final DriverRunner runner,
            final Runnable hurry) {
        super(endpoints, replies, clusterId);
        this.sealing = sealing;
        this.runner = runner;
        this.hurry = hurry;
        self = endpoints.self().id();
    }

    @Override
    ControlledFragmentHandler fragments() {
        return fragments;
    }

    @Override
    void onGone(final Image image) {
        final Client gone = byImage.remove(image.correlationId());
        if (gone != null) {
            gone.disconnect();
            unsettled.remove(gone);
        }
    }

    private Action onFragment(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        final Image image = (Image) header.context();
        Client client = byImage.get(image.correlationId());
        if (client == null) {
            client = new Client(image);
            byImage.put(image.correlationId(), client);
        }
        if (hasFailed() || client.id != 0 && !client.back.isAnswerable()) {
            return Action.ABORT;                         // a later poll gets it again
        }
        client.onFragment(buffer, offset, length, header);
        return Action.CONTINUE;
    }

    @Override
    boolean tend(final long nowNs, final boolean hasChanged) {
        if (hasChanged) {
            byImage.values().forEach(Client::unsettle);
        }
        mayOpen = OPENED_PER_CYCLE;
        boolean isBusy = false;
        int kept = 0;
        for (int i = 0; i < unsettled.size(); i++) {
            final Client client = unsettled.get(i);
            client.isUnsettled = client.tend(nowNs);
            if (client.isUnsettled) {
                unsettled.set(kept++, client);
                isBusy |= client.responder.isBusy();
            }
        }
        while (unsettled.size() > kept) {
            unsettled.removeLast();
        }
        return isBusy;
    }

    @Override
    boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final Client to = served.get(client / 2);
        if (to == null || !to.isSealed() && !to.isClear()) {
            return replies.lost();
        }
        if (to.back.refusesReply()) {
            return false;
        }
        message.seal(length);
        if (to.isClear()) {
            return to.back.reply(message.buffer(), message.fixedLength(), body, offset, length);
        }
        final int sealed =
                to.responder.seal(message.buffer(), message.fixedLength(), body, offset, length);
        return to.back.reply(sealing.sealed(), sealed, sealing.sealed(), 0, 0);
    }

    @Override
    public TrustedKey keyOf(final long client) {
        final Client known = client % 2 == 0 ? null : served.get(client / 2);
        return known == null ? null : known.responder.peer();
    }

    @Override
    public String addressOf(final long client) {
        final Client known = served.get(client / 2);
        return known == null ? "" : known.image.sourceIdentity();
    }

    @Override
    List<ClearText> clearText() {
        final List<ClearText> clear = new ArrayList<>();
        for (final Client client : served.values()) {
            if (client.isClear()) {
                clear.add(new ClearText(0, client.image.sourceIdentity(), client.whyNoKeys()));
            }
        }
        return clear;
    }
}
