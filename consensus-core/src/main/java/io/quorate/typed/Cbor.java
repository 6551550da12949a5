package io.quorate.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes and reads a tree as CBOR (RFC 8949), with definite lengths. A tree is null, a Boolean,
 * Long, Double, String, byte[] or {@link Simple}, or a List or Map of trees. The only tag is that
 * of self-described CBOR, which may stand in front of the whole tree.
 *
 * <p>A list or map whose count takes eight bytes comes from a sorted set or map. A reader that does
 * not know this mark reads the same tree without it, which a tag would not allow.
 */
final class Cbor {
    /** How deep lists and maps may be nested: no input overflows the stack of a member. */
    static final int DEPTH_MAX = 64;

    private static final int UNSIGNED = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int LIST = 4;
    private static final int MAP = 5;
    private static final int SIMPLE = 7;
    private static final int ONE_BYTE = 24;              // 25 to 27: two, four and eight follow
    private static final int EIGHT_BYTES = ONE_BYTE + 3;
    private static final int FALSE = 0xf4;
    private static final int TRUE = 0xf5;
    private static final int NULL = 0xf6;
    private static final int DOUBLE = 0xfb;
    private static final byte[] TAG = {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7};

    /** A simple value of CBOR that has no counterpart in Java: 0 to 19, or "undefined". */
    record Simple(int value) {
        static final Simple UNDEFINED = new Simple(23);
    }

    /** A list with that mark. */
    @SuppressWarnings("serial")
    static final class SortedList extends ArrayList<Object> {
    }

    /** A map with that mark. */
    @SuppressWarnings("serial")
    static final class SortedKeys extends LinkedHashMap<Object, Object> {
    }

    private Cbor() {
    }

    static byte[] write(final Object tree, final boolean isTagged) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(TAG, 0, isTagged ? TAG.length : 0);
        write(tree, out);
        return out.toByteArray();
    }

    private static void write(final Object tree, final ByteArrayOutputStream out) {
        switch (tree) {
            case null -> out.write(NULL);
            case Boolean truth -> out.write(truth ? TRUE : FALSE);
            case Simple simple -> head(SIMPLE, simple.value, out);
            case Long number ->
                head(number < 0 ? NEGATIVE : UNSIGNED, number < 0 ? ~number : number, out);
            case Double number -> {
                out.write(DOUBLE);
                bigEndian(Double.doubleToLongBits(number), Double.BYTES, out);
            }
            case List<?> list -> {
                count(LIST, list.size(), list instanceof SortedList, out);
                list.forEach(element -> write(element, out));
            }
            case Map<?, ?> map -> {
                count(MAP, map.size(), map instanceof SortedKeys, out);
                map.forEach((key, value) -> {
                    write(key, out);
                    write(value, out);
                });
            }
            case String text -> write(TEXT, text.getBytes(UTF_8), out);
            default -> write(BYTES, (byte[]) tree, out);
        }
    }

    private static void write(final int major, final byte[] bytes,
            final ByteArrayOutputStream out) {
        head(major, bytes.length, out);
        out.writeBytes(bytes);
    }

    private static void count(final int major, final int count, final boolean isSorted,
            final ByteArrayOutputStream out) {
        if (isSorted) {
            out.write(major << 5 | EIGHT_BYTES);
            bigEndian(count, Long.BYTES, out);
        } else {
            head(major, count, out);
        }
    }

    private static void head(final int major, final long number, final ByteArrayOutputStream out) {
        if (number < ONE_BYTE) {
            out.write(major << 5 | (int) number);
            return;
        }
        final int power = number <= 0xff ? 0 : number <= 0xffff ? 1 : number <= 0xffffffffL ? 2 : 3;
        out.write(major << 5 | ONE_BYTE + power);
        bigEndian(number, 1 << power, out);
    }

    private static void bigEndian(final long number, final int bytes,
            final ByteArrayOutputStream out) {
        for (int i = bytes - 1; i >= 0; i--) {
            out.write((int) (number >>> i * Byte.SIZE));
        }
    }

    static boolean isTagged(final byte[] bytes) {
        return Arrays.mismatch(bytes, TAG) == TAG.length;
    }

    /** Decodes CBOR bytes into a tree of values, or throws a {@link CodecException}. */
    static Object read(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).position(isTagged(bytes) ? TAG.length : 0);
        try {
            final Object tree = read(in, 0);
            if (in.hasRemaining()) {
                throw malformed(in);
            }
            return tree;
        } catch (final BufferUnderflowException e) {
            throw malformed(in);
        }
    }

    private static Object read(final ByteBuffer in, final int depth) {
        if (depth > DEPTH_MAX + 1) {                     // the innermost record has its defaults
            throw malformed(in);
        }
        final int head = in.get() & 0xff;
        return switch (head) {
            case NULL -> null;
            case FALSE, TRUE -> head == TRUE;
            case DOUBLE -> in.getDouble();
            default -> switch (head >> 5) {
                case UNSIGNED -> number(head, in);
                case NEGATIVE -> ~number(head, in);
                case BYTES -> bytes(head, in);
                case TEXT -> new String(bytes(head, in), UTF_8);
                case LIST -> list(head, in, depth + 1);
                case MAP -> map(head, in, depth + 1);
                case SIMPLE -> simple(head & 0x1f, in);
                default -> throw malformed(in);
            };
        };
    }

    private static Simple simple(final int value, final ByteBuffer in) {
        if (value >= ONE_BYTE) {
            throw malformed(in);
        }
        return new Simple(value);
    }

    private static long number(final int head, final ByteBuffer in) {
        final int small = head & 0x1f;
        final long number = switch (small) {
            case ONE_BYTE -> in.get() & 0xffL;
            case ONE_BYTE + 1 -> in.getShort() & 0xffffL;
            case ONE_BYTE + 2 -> in.getInt() & 0xffffffffL;
            case EIGHT_BYTES -> in.getLong();
            default -> small < ONE_BYTE ? small : -1;
        };
        if (number < 0) {
            throw malformed(in);
        }
        return number;
    }

    private static int count(final int head, final ByteBuffer in) {
        final long count = number(head, in);
        if (count > in.remaining()) {
            throw malformed(in);
        }
        return (int) count;
    }

    private static byte[] bytes(final int head, final ByteBuffer in) {
        final byte[] bytes = new byte[count(head, in)];
        in.get(bytes);
        return bytes;
    }

    private static List<Object> list(final int head, final ByteBuffer in, final int depth) {
        final List<Object> list =
                (head & 0x1f) == EIGHT_BYTES ? new SortedList() : new ArrayList<>();
        for (int left = count(head, in); left > 0; left--) {
            list.add(read(in, depth));
        }
        return list;
    }

    private static Map<Object, Object> map(final int head, final ByteBuffer in, final int depth) {
        final Map<Object, Object> map =
                (head & 0x1f) == EIGHT_BYTES ? new SortedKeys() : new LinkedHashMap<>();
        for (int left = count(head, in); left > 0; left--) {
            map.put(read(in, depth), read(in, depth));
        }
        return map;
    }

    private static CodecException malformed(final ByteBuffer in) {
        return new CodecException("the data is not in the format of Codec.records(), at byte "
                + in.position() + " of " + in.limit() + "; use the same codec on members and"
                + " clients");
    }
}
