package io.quorate.server;

/**
 * An argument that may hold any bytes, such as a key. A parameter of type {@code String} refuses
 * bytes that are not text.
 *
 * @param escaped the argument as {@link RawArguments} passes it to the parser
 */
record BinaryArgument(String escaped) {
    static final BinaryArgument EMPTY = new BinaryArgument("");

    byte[] bytes() {
        return RawArguments.bytes(escaped);
    }
}
