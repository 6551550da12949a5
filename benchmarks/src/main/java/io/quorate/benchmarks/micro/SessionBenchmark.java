package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.ForkSeed;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.sessions.SessionAction;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.session.SessionLimits;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * What does exactly-once execution cost a command, by the number of sessions? Each operation is the
 * next command of a random session, which the session table checks and answers. The baseline draws
 * the session and writes the same header, without the table.
 */
@BenchmarkQuestion("What does exactly-once execution cost, with up to a million sessions?")
public class SessionBenchmark extends MicroBenchmark {
    private static final int TIMEOUT_MS = 60_000;
    private static final int DRAWN = 1 << 16;

    /** How many sessions are open. */
    @Param({"1000", "1000000"})
    public int sessions;

    private final int[] order = new int[DRAWN];
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[SessionEntry.OPEN_LENGTH]);
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[Long.BYTES]);
    private SessionTable table;
    private long[] newest;
    private long index;
    private int next;

    @Setup
    public void open() {
        table = new SessionTable(new SessionLimits(sessions, 1024, TIMEOUT_MS));
        newest = new long[sessions + 1];
        SessionEntry.stamp(entry, 0, 1);
        SessionEntry.writeLimits(entry, 0, sessions, 1024, TIMEOUT_MS);
        for (index = 1; index <= sessions; index++) {
            require(table.onEntry(index, EntryType.SESSION_OPEN, entry, 0) == SessionAction.OPENED);
        }
        final Random random = new Random(ForkSeed.ofThisFork(ForkSeed.DEFAULT_RUN_SEED));
        for (int i = 0; i < DRAWN; i++) {
            order[i] = 1 + random.nextInt(sessions);
        }
    }

    @Benchmark
    public SessionAction command() {
        writeNext();
        final SessionAction action = table.onEntry(++index, EntryType.SESSION_COMMAND, entry, 0);
        require(action == SessionAction.EXECUTE);
        table.keepReply(index, reply, Long.BYTES);
        return action;
    }

    @Benchmark
    public UnsafeBuffer head() {
        writeNext();
        return entry;
    }

    private void writeNext() {
        next = next + 1 & DRAWN - 1;
        final int session = order[next];
        final long seq = ++newest[session];
        SessionEntry.write(entry, 0, session, seq, seq);
    }

    private static void require(final boolean isSo) {
        if (!isSo) {
            throw new IllegalStateException("a session's command was not judged as new");
        }
    }
}
