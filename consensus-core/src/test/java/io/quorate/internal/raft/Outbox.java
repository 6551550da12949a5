package io.quorate.internal.raft;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.internal.messages.ReadReply;
import io.quorate.internal.messages.ReadRequest;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.internal.messages.TimeoutNow;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.Outbound;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Keeps the messages that a member sends, for a test to read or deliver. */
final class Outbox implements Outbound {
    private static final int NEWEST_VERSION_AT = 8;

    int frameCapacity = 512;
    private final List<SentMessage> letters = new ArrayList<>();
    private boolean isBlocked;
    private byte newestVersion = Message.NEWEST_VERSION;

    /** One message in flight, on the bulk or the control stream. */
    record SentMessage(int to, UnsafeBuffer frame, boolean isBulk) {
        <M extends Message> M read(final M flyweight) {
            flyweight.wrap(frame, 0, frame.capacity());
            return flyweight;
        }

        /** Reads the message with the flyweight of its type. */
        Message read() {
            return read(switch (type()) {
                case MessageType.REQUEST_VOTE -> new RequestVote();
                case MessageType.VOTE_REPLY -> new VoteReply();
                case MessageType.APPEND_ENTRIES -> new AppendEntries();
                case MessageType.APPEND_REPLY -> new AppendReply();
                case MessageType.INSTALL_SNAPSHOT -> new InstallSnapshot();
                case MessageType.SNAPSHOT_REPLY -> new SnapshotReply();
                case MessageType.READ_REQUEST -> new ReadRequest();
                case MessageType.READ_REPLY -> new ReadReply();
                case MessageType.CHECK -> new Check();
                case MessageType.CHECK_REPLY -> new CheckReply();
                default -> new TimeoutNow();
            });
        }

        int type() {
            return Message.typeOf(frame, 0);
        }

        /** The message as tests and transcripts show it. */
        @Override
        public String toString() {
            return "to " + to + " " + switch (type()) {
                case MessageType.REQUEST_VOTE -> words(read(new RequestVote()));
                case MessageType.VOTE_REPLY -> words(read(new VoteReply()));
                case MessageType.APPEND_ENTRIES -> words(read(new AppendEntries()));
                case MessageType.INSTALL_SNAPSHOT -> words(read(new InstallSnapshot()));
                case MessageType.SNAPSHOT_REPLY -> words(read(new SnapshotReply()));
                case MessageType.APPEND_REPLY -> words(read(new AppendReply()));
                case MessageType.READ_REQUEST -> words(read(new ReadRequest()));
                case MessageType.READ_REPLY -> words(read(new ReadReply()));
                case MessageType.CHECK -> "check " + read(new Check()).number();
                case MessageType.CHECK_REPLY -> "check " + read(new CheckReply()).number()
                        + (read(new CheckReply()).isGood() ? " good" : " rejected");
                default -> (read(new TimeoutNow()).isResignation() ? "resigned" : "timeout now")
                        + " term=" + read(new TimeoutNow()).term();
            };
        }

        private static String words(final RequestVote m) {
            if (m.isInquiry()) {
                return "log?";
            }
            return (m.isPreVote() ? "pre-vote?" : "vote?") + " term=" + m.term() + " last="
                    + m.lastIndex() + "/" + m.lastTerm();
        }

        private static String words(final VoteReply m) {
            return (m.isPreVote() ? "pre-vote " : "vote ") + (m.isGranted() ? "granted" : "refused")
                    + " term=" + m.term();
        }

        private static String words(final AppendEntries m) {
            final List<Long> terms = new ArrayList<>();
            final DirectBuffer buffer = m.buffer();
            for (int at = m.fixedLength(); at < buffer.capacity();
                    at += EntryFrame.frameLengthAt(buffer, at)) {
                terms.add(EntryFrame.term(buffer, at));
            }
            return "append term=" + m.term() + " prev=" + m.prevIndex() + "/" + m.prevTerm()
                    + " entries=" + terms + " commit=" + m.commitIndex();
        }

        private static String words(final InstallSnapshot m) {
            return "snapshot term=" + m.term() + " last=" + m.lastIndex() + "/" + m.lastTerm()
                    + " bytes=" + m.offset() + "+" + m.bodyLength();
        }

        private static String words(final SnapshotReply m) {
            return "snapshot reply term=" + m.term() + " last=" + m.lastIndex() + " needed="
                    + m.needed() + (m.isGap() ? " gap" : "");
        }

        private static String words(final ReadRequest m) {
            return (m.isByLease() ? "read by lease?" : "read?") + " term=" + m.term() + " number="
                    + (int) m.number();
        }

        private static String words(final ReadReply m) {
            return "read term=" + m.term() + " number=" + (int) m.number() + " index="
                    + m.readIndex();
        }

        private static String words(final AppendReply m) {
            final String judgement = m.isRejected() ? " rejected=" + m.rejectedPrev() + " hint="
                    + m.hintIndex() + "/" + m.hintTerm() : " match=" + m.matchIndex();
            return "reply term=" + m.term() + judgement;
        }
    }

    /** Sets the newest wire version that the messages name. */
    void newestVersion(final byte version) {
        newestVersion = version;
    }

    void block(final boolean blocked) {
        isBlocked = blocked;
    }

    /** Removes and returns all messages. */
    List<SentMessage> take() {
        final List<SentMessage> taken = List.copyOf(letters);
        letters.clear();
        return taken;
    }

    @Override
    public boolean send(final int to, final Message message) {
        return keep(to, message, new UnsafeBuffer(0, 0), 0, 0, false);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return keep(to, message, body, offset, length, true);
    }

    private boolean keep(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length, final boolean isBulk) {
        if (isBlocked) {
            return false;
        }
        message.buffer().putByte(NEWEST_VERSION_AT, newestVersion);
        message.seal(length);
        final byte[] bytes = new byte[message.fixedLength() + length];
        message.buffer().getBytes(0, bytes, 0, message.fixedLength());
        body.getBytes(offset, bytes, message.fixedLength(), length);
        letters.add(new SentMessage(to, new UnsafeBuffer(bytes), isBulk));
        return true;
    }

    @Override
    public int frameCapacity() {
        return frameCapacity;
    }
}
