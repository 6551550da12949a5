package io.quorate.internal.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * Tells a member which storage a process has open and where it listens. It answers a
 * {@linkplain Check#isProbe probe}, or is sent unasked to a member from which nothing arrives.
 * <pre>
 *  0                40               48               56               64               72
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     header     |   last term    |     number     |    identity    | configuration  |
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |       own address: a length, 127 bytes       |  the receiver's address: the same   |
 *  +----------------------------------------------+-------------------------------------+ 328
 * </pre>
 * The term is that of the last entry in the sender's log, not the sender's own.
 */
public final class AddressReport extends Message {
    /** The number of a report that answers no probe. */
    public static final long UNASKED = 0;

    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.ADDRESS_REPORT);
    private static final int RECORDED = 1;
    private static final int NUMBER = 48;
    private static final int IDENTITY = 56;
    private static final int CONFIGURATION_INDEX = 64;
    private static final int OWN_ADDRESS = 72;
    private static final int RECEIVER_ADDRESS = 200;
    private static final int ADDRESS_MAX = 127;

    /** Creates a flyweight that wraps received frames. */
    public AddressReport() {
        super(MessageType.ADDRESS_REPORT, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static AddressReport allocated() {
        return withOwnBuffer(new AddressReport());
    }

    /** The number of the probe that this report answers, or {@link #UNASKED}. */
    public long number() {
        return getLong(NUMBER);
    }

    /** The identity of the sender's storage. */
    public long identity() {
        return getLong(IDENTITY);
    }

    /** The index of the newest configuration in the sender's log. */
    public long configurationIndex() {
        return getLong(CONFIGURATION_INDEX);
    }

    /** Whether the sender's newest configuration lists the sender at {@link #ownAddress}. */
    public boolean isRecorded() {
        return flag(RECORDED);
    }

    /** Returns the sender's address according to its own configuration file. Allocates. */
    public String ownAddress() {
        return addressAt(OWN_ADDRESS);
    }

    /**
     * Returns the receiver's address in the sender's configuration file; empty if the file has
     * none. Allocates.
     */
    public String receiverAddress() {
        return addressAt(RECEIVER_ADDRESS);
    }

    /** Sets {@link #number}. */
    public AddressReport number(final long number) {
        putLong(NUMBER, number);
        return this;
    }

    /** Sets {@link #identity}. */
    public AddressReport identity(final long identity) {
        putLong(IDENTITY, identity);
        return this;
    }

    /** Sets the last entry's term, {@link #configurationIndex} and {@link #isRecorded}. */
    public AddressReport log(final long lastTerm, final long index, final boolean isRecorded) {
        putTerm(lastTerm);
        putLong(CONFIGURATION_INDEX, index);
        putFlag(RECORDED, isRecorded);
        return this;
    }

    /** Sets {@link #ownAddress}. */
    public AddressReport ownAddress(final String address) {
        return putAddress(OWN_ADDRESS, address.getBytes(UTF_8));
    }

    /** Sets {@link #receiverAddress}, given in UTF-8. */
    public AddressReport receiverAddress(final byte[] address) {
        return putAddress(RECEIVER_ADDRESS, address);
    }

    private String addressAt(final int at) {
        return buffer().getStringWithoutLengthUtf8(at + 1, buffer().getByte(at) & ADDRESS_MAX);
    }

    /** Writes an address; one that is too long for a configuration is written as empty. */
    private AddressReport putAddress(final int at, final byte[] bytes) {
        final int length = bytes.length > ADDRESS_MAX ? 0 : bytes.length;
        buffer().putByte(at, (byte) length);
        buffer().putBytes(at + 1, bytes, 0, length);
        return this;
    }
}
