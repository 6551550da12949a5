package io.quorate.server.cli;

/**
 * An argument that may hold any bytes, such as a key. A parameter of type {@code String} refuses
 * bytes that are not text.
 *
 * @param escaped the argument as {@link RawArguments} passes it to the parser
 */
public record BinaryArgument(String escaped) {
    public static final BinaryArgument EMPTY = new BinaryArgument("");

    public byte[] bytes() {
        return RawArguments.bytes(escaped);
    }
}
