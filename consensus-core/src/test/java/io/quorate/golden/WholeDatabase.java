package io.quorate.golden;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Properties;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A state machine that keeps its state and the whole node state in a file of properties. Its state
 * is the list of the commands that it has executed, which is also each reply. So the state shows a
 * command that was executed twice.
 */
public class WholeDatabase implements StateMachine, PersistentStateMachine, TimerStateMachine {
    /** The file with the id of the session that {@link #fill} has opened. */
    static final String SESSION_FILE = "session.txt";

    private static final long DEADLINE_MS = Instant.parse("3000-01-01T00:00:00Z").toEpochMilli();

    final Properties rows = new Properties();

    private final Path file;
    private Timers timers;
    private String committed = "";

    /** Opens the database in that folder, or creates it. */
    public WholeDatabase(final Path folder) {
        file = folder.resolve("database.properties");
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                rows.load(reader);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private String commands() {
        return rows.getProperty("commands", "");
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        String text = command.getStringWithoutLengthAscii(offset, length);
        if (text.equals("schedule")) {
            timers.schedule(1, DEADLINE_MS);
        } else if (text.equals("cancel")) {
            text += "=" + timers.cancel(1);
        }
        rows.setProperty("commands", (commands() + " " + text).strip());
        return reply.putStringWithoutLengthAscii(0, commands());
    }

    @Override
    public void useTimers(final Timers given) {
        timers = given;
    }

    @Override
    public void onTimer(final long id) {
        throw new AssertionError("the timer " + id + " has expired before its date");
    }

    @Override
    public DirectBuffer committedState() {
        final String head = rows.getProperty("head");
        return head == null ? null : new UnsafeBuffer(HexFormat.of().parseHex(head));
    }

    /** Commits, except after the command {@code uncommitted}, which so stays only in the log. */
    @Override
    public void onCheckpoint(final long index, final NodeState state) {
        if (!commands().endsWith("uncommitted")) {
            rows.setProperty("head", write(state));
            committed = commands();
            try (Writer writer = Files.newBufferedWriter(file)) {
                rows.store(writer, null);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns the node state in hexadecimal. */
    String write(final NodeState state) {
        final ExpandableArrayBuffer whole = new ExpandableArrayBuffer();
        final int length = state.write(whole, 0);
        return HexFormat.of().formatHex(whole.byteArray(), 0, length);
    }

    /** Leaves a timer, and a session with a stored reply, in the node state. */
    final void fill(final Path folder) throws IOException {
        try (GoldenMember member = GoldenMember.launch(folder, this)) {
            final long session = member.openSession();
            Files.writeString(folder.resolve(SESSION_FILE), Long.toString(session));
            member.submit(session, 1, "schedule".getBytes(US_ASCII));
            member.submit(session, 2, "once".getBytes(US_ASCII));
            member.runUntil(() -> committed.endsWith("once"));
            member.submit("uncommitted".getBytes(US_ASCII));
        }
    }

    /** Takes a name and a folder. */
    public static void main(final String[] arguments) throws IOException {
        final Path folder = Path.of(arguments[1]);
        new WholeDatabase(folder).fill(folder);
    }
}
