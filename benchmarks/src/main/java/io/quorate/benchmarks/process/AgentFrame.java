package io.quorate.benchmarks.process;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Path;

/**
 * A request to a {@link HostAgent}, or its reply. Signals and counters have kinds of their own,
 * because they are used while something is timed, and a serialized task takes a millisecond.
 */
final class AgentFrame {
    /** Runs the serialized {@link Host.Task}; the reply has its serialized result. */
    static final byte CALL = 0;
    /** Has a process id and the name of a signal; the reply is empty if it was not sent. */
    static final byte SIGNAL = 1;
    /** Has the number of watched counters; the reply has their values. */
    static final byte READ = 2;
    /** Shows that the caller lives. */
    static final byte PING = 3;
    static final byte REPLY = 4;
    /** A reply with the text of an error. */
    static final byte FAILURE = 5;

    private static final int BYTES_MAX = 16 << 20;
    /** A host gets to run no code on the machine of the command. */
    private static final ObjectInputFilter PLAIN_DATA = ObjectInputFilter.Config.createFilter(
            "maxdepth=12;maxarray=" + BYTES_MAX + ";java.lang.*;java.util.*;sun.nio.fs.*;"
                    + AgentFrame.class.getPackageName() + ".*;!*");

    /** Of the request; a reply repeats it. */
    final int id;
    final byte kind;
    final byte[] body;

    /** Stands for a path, which is not serializable. */
    private record PathName(String name) implements Serializable {
    }

    AgentFrame(final int id, final byte kind, final byte[] body) {
        this.id = id;
        this.kind = kind;
        this.body = body;
    }

    static AgentFrame read(final DataInputStream in) throws IOException {
        final int id = in.readInt();
        final byte kind = in.readByte();
        final int length = in.readInt();
        if (length < 0 || length > BYTES_MAX) {
            throw new IOException("another program wrote to the connection");
        }
        final byte[] body = new byte[length];
        in.readFully(body);
        return new AgentFrame(id, kind, body);
    }

    /** Writes the frame in one piece. Any thread. */
    void write(final DataOutputStream out) throws IOException {
        synchronized (out) {
            out.writeInt(id);
            out.writeByte(kind);
            out.writeInt(body.length);
            out.write(body);
            out.flush();
        }
    }

    static byte[] serialized(final Object value) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new Writer(bytes)) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    /** Reads the task of a {@link #CALL}. */
    static Host.Task<?> task(final byte[] body) throws IOException {
        return (Host.Task<?>) new Reader(new ByteArrayInputStream(body)).value();
    }

    /** Reads the result of a {@link #CALL}. */
    static Object result(final byte[] body) throws IOException {
        final Reader reader = new Reader(new ByteArrayInputStream(body));
        reader.setObjectInputFilter(PLAIN_DATA);
        return reader.value();
    }

    private static final class Writer extends ObjectOutputStream {
        Writer(final OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(final Object value) {
            return value instanceof Path path ? new PathName(path.toString()) : value;
        }
    }

    private static final class Reader extends ObjectInputStream {
        Reader(final InputStream in) throws IOException {
            super(in);
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(final Object value) {
            return value instanceof PathName path ? Path.of(path.name) : value;
        }

        Object value() throws IOException {
            try {
                return readObject();
            } catch (final ClassNotFoundException e) {
                throw new IOException("the class path lacks " + e.getMessage(), e);
            }
        }
    }
}
