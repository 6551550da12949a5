package io.quorate.server.admin;

import io.quorate.backup.BackupInfo;
import io.quorate.backup.BackupProgress;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** Prints what a back-up holds, and the progress of work on it that takes long. */
public final class BackupInfoPrinter implements BackupProgress {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final CommandOutput out;
    private final NanoClock clock;
    private long printedNs;

    public BackupInfoPrinter(final CommandOutput out, final NanoClock clock) {
        this.out = out;
        this.clock = clock;
        printedNs = clock.nanoTime();
    }

    @Override
    public void onProgress(final String step, final long doneBytes, final long totalBytes) {
        if (clock.nanoTime() - printedNs >= INTERVAL_NS) {
            printedNs = clock.nanoTime();
            out.note(totalBytes == 0 ? step
                    : step + ": " + 100 * doneBytes / totalBytes + " % of " + totalBytes
                            + " bytes");
        }
    }

    @Override
    public void onWarning(final String warning) {
        out.note("quorate: warning: " + warning);
    }

    /** Prints {@code verdict} with the back-up's time, followed by a table of its shards. */
    public static void print(final String verdict, final BackupInfo info, final CommandOutput out) {
        out.print(verdict + ": backup taken at " + info.time().truncatedTo(ChronoUnit.SECONDS));
        out.set("time", info.time().toString());
        out.set("bytes", info.bytes());
        final Columns table = new Columns("shard", "last entry", "term", "bytes", "version");
        for (int number = 0; number < info.shards().size(); number++) {
            final BackupInfo.Shard shard = info.shards().get(number);
            table.row(number, shard.lastIndex(), shard.lastTerm(), shard.bytes(), shard.version());
            out.add("shards", new Json().with("shard", number).with("entry", shard.lastIndex())
                    .with("term", shard.lastTerm()).with("bytes", shard.bytes())
                    .with("version", shard.version()));
        }
        out.print(table);
    }
}
