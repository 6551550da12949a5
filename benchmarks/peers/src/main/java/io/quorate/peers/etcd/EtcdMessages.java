package io.quorate.peers.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes by hand the few calls and fields of etcd's {@code rpc.proto} that are needed
 * here.
 */
public final class EtcdMessages {
    public static final MethodDescriptor<byte[], byte[]> PUT = call("etcdserverpb.KV/Put");
    static final MethodDescriptor<byte[], byte[]> RANGE = call("etcdserverpb.KV/Range");
    static final MethodDescriptor<byte[], byte[]> STATUS =
            call("etcdserverpb.Maintenance/Status");

    private static final int KEY = 1;
    private static final int VALUE = 2;
    private static final int RANGE_KVS = 2;
    private static final int RANGE_SERIALIZABLE = 7;
    private static final int KV_VERSION = 4;
    private static final int KV_VALUE = 5;
    private static final int HEADER = 1;
    private static final int HEADER_MEMBER = 2;
    private static final int HEADER_REVISION = 3;
    private static final int STATUS_VERSION = 2;
    private static final int STATUS_LEADER = 4;
    private static final int STATUS_TERM = 6;

    private EtcdMessages() {
    }

    /** Returns the descriptor of the unary gRPC method {@code name}. */
    public static MethodDescriptor<byte[], byte[]> call(final String name) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName(name)
                .setRequestMarshaller(new Bytes()).setResponseMarshaller(new Bytes()).build();
    }

    /** Encodes a request that puts a value under a key. */
    public static byte[] put(final byte[] key, final byte[] value) {
        try {
            final byte[] message = new byte[CodedOutputStream.computeByteArraySize(KEY, key)
                    + CodedOutputStream.computeByteArraySize(VALUE, value)];
            final CodedOutputStream out = CodedOutputStream.newInstance(message);
            out.writeByteArray(KEY, key);
            out.writeByteArray(VALUE, value);
            return message;
        } catch (final IOException e) {
            throw new UncheckedIOException("the array is as long as the message", e);
        }
    }

    /** Encodes a request that reads a key. */
    static byte[] range(final byte[] key) {
        try {
            final byte[] message = new byte[CodedOutputStream.computeByteArraySize(KEY, key)];
            CodedOutputStream.newInstance(message).writeByteArray(KEY, key);
            return message;
        } catch (final IOException e) {
            throw new UncheckedIOException("the array is as long as the message", e);
        }
    }

    /** Encodes a request that reads a key from a member's own copy, without asking the leader. */
    static byte[] localRange(final byte[] key) {
        final byte[] range = range(key);
        return ByteBuffer.allocate(range.length + 2).put(range)
                .put((byte) (RANGE_SERIALIZABLE << 3 | WireFormat.WIRETYPE_VARINT)).put((byte) 1)
                .array();
    }

    /** Returns the value from a response to {@link #range}; empty if the key is absent. */
    static byte[] value(final byte[] answer) {
        return bytes(bytes(answer, RANGE_KVS), KV_VALUE);
    }

    /** Returns etcd's version from a status response. */
    static String release(final byte[] status) {
        return new String(bytes(status, STATUS_VERSION), StandardCharsets.UTF_8);
    }

    /** Returns the member's term from a status response. */
    static long term(final byte[] status) {
        return number(status, STATUS_TERM);
    }

    /** Returns how many changes the member that sent a response has applied, plus one. */
    static long revision(final byte[] answer) {
        return number(bytes(answer, HEADER), HEADER_REVISION);
    }

    /** Returns how often the key was put, from a response to {@link #range}; 0 if it is absent. */
    static long version(final byte[] answer) {
        final byte[] kv = bytes(answer, RANGE_KVS);
        return kv.length == 0 ? 0 : number(kv, KV_VERSION);
    }

    /** The id of the leader in a status response; 0 if there is none. */
    static long leader(final byte[] status) {
        return number(status, STATUS_LEADER);
    }

    /** The id of the member that sent a response. */
    static long member(final byte[] answer) {
        return number(bytes(answer, HEADER), HEADER_MEMBER);
    }

    /** Reads a numeric field of a message; 0 if the field is missing. */
    public static long number(final byte[] message, final int field) {
        try {
            final CodedInputStream in = CodedInputStream.newInstance(message);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == field) {
                    return in.readUInt64();
                }
                in.skipField(tag);
            }
            return 0;
        } catch (final IOException e) {
            throw new UncheckedIOException("etcd's answer is not valid protobuf", e);
        }
    }

    /** Reads a bytes field of a message; empty if the field is missing. */
    public static byte[] bytes(final byte[] message, final int field) {
        try {
            final CodedInputStream in = CodedInputStream.newInstance(message);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == field) {
                    return in.readByteArray();
                }
                in.skipField(tag);
            }
            return new byte[0];
        } catch (final IOException e) {
            throw new UncheckedIOException("etcd's answer is not valid protobuf", e);
        }
    }

    /** Bytes as they are. */
    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(final byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(final InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot read etcd's answer", e);
            }
        }
    }
}
