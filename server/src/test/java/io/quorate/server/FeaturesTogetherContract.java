package io.quorate.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs locks, watches, typed commands, stored keys, security and shards at once on real processes,
 * and checks them after each event. {@code -Dtogether.seed=N} chooses the order of the events and
 * their targets; it cannot repeat the timing of processes.
 *
 * <p>Each wiring has a subclass, so that the test JVMs can run them side by side.
 */
@Tag("long")
@Timeout(1800)
abstract class FeaturesTogetherContract {
    private static final long SEED = Long.getLong("together.seed", 1);

    private enum Event {
        KILL_LEADER, ADD_MEMBER, REMOVE_MEMBER, END_SESSION, BACKUP, RESTORE,
        KILL_ANY_MEMBER, KILL_ALL_MEMBERS, PAUSE_LEADER, KILL_SHELL_OWNER, STOP_SHELL_OWNER
    }

    private final Random random = new Random(SEED);
    private final GrantChecker grants = new GrantChecker();
    private final List<String> events = new ArrayList<>();
    private final Wiring wiring;

    @TempDir
    private Path home;
    private JournalCluster cluster;
    private ShellOwners shell;
    private FeatureLoad load;
    private List<ShardLoad.Mark> beforeBackup;
    private int restores;

    FeaturesTogetherContract(final Wiring wiring) {
        this.wiring = wiring;
    }

    @Test
    void allFeaturesHoldThroughAKillMembershipChangesABackupAndARestore() throws IOException {
        run(Duration.ZERO, 0, Event.KILL_LEADER, Event.ADD_MEMBER, Event.REMOVE_MEMBER,
                Event.END_SESSION, Event.BACKUP, Event.RESTORE);
    }

    @Test
    void allFeaturesHoldThroughTenMinutesOfEvents() throws IOException {
        run(Duration.ofMinutes(10), 2, Event.values());
    }

    private void run(final Duration duration, final int shellOwners, final Event... kinds)
            throws IOException {
        try (JournalCluster members = new JournalCluster(home, wiring);
                ShellOwners owners = new ShellOwners(members, home, shellOwners)) {
            cluster = members;
            shell = owners;
            runRounds(duration, kinds);
        } catch (final AssertionError | RuntimeException | InterruptedException e) {
            throw new AssertionError(e + "\n" + summary() + OperatedCluster.logsIn(home), e);
        }
        System.out.println(summary());
    }

    private void runRounds(final Duration duration, final Event... kinds)
            throws InterruptedException {
        final long endNs = System.nanoTime() + duration.toNanos();
        note("founding");
        cluster.found();
        load = new FeatureLoad(cluster, random.nextLong());
        try {
            load.prepare(grants);
            load.shards.forEach(ShardLoad::start);
            check();
            do {
                for (final Event event : shuffle(kinds)) {
                    cause(event);
                    check();
                }
            } while (System.nanoTime() - endNs < 0);
        } finally {
            load.close();
        }
        load.workers.awaitStop();
    }

    private List<Event> shuffle(final Event... kinds) {
        final List<Event> round = new ArrayList<>(List.of(kinds));
        do {
            Collections.shuffle(round, random);
        } while (round.indexOf(Event.RESTORE) < round.indexOf(Event.BACKUP)
                || round.indexOf(Event.REMOVE_MEMBER) < round.indexOf(Event.ADD_MEMBER));
        return round;
    }

    private void check() throws InterruptedException {
        load.check();
        shell.check();
        note("  checked: " + grants.count() + " grants; commands by shard "
                + load.shards.stream().map(shard -> shard.mark().commands()).toList());
    }

    private void cause(final Event event) {
        final List<Integer> members = cluster.processes.running();
        final int member = members.get(random.nextInt(members.size()));
        final int shard = random.nextInt(JournalCluster.SHARDS);
        note(event.toString());
        switch (event) {
            case KILL_LEADER -> kill(target("member", load.leaderOf(shard)));
            case KILL_ANY_MEMBER -> kill(target("member", member));
            case KILL_ALL_MEMBERS -> {
                load.setOutage(true);
                shell.onOutage();
                members.forEach(cluster.processes::kill);
                members.forEach(cluster::start);
            }
            case PAUSE_LEADER -> pause(target("member", load.leaderOf(shard)));
            case ADD_MEMBER -> cluster.addMember();
            case REMOVE_MEMBER -> cluster.removeMember(target("member", members.get(0)));
            case END_SESSION -> load.endLeadersSession(target("shard", shard));
            case KILL_SHELL_OWNER -> shell.signalHolder("KILL");
            case STOP_SHELL_OWNER -> shell.signalHolder("TERM");
            case BACKUP -> {
                beforeBackup = load.shards.stream().map(ShardLoad::mark).toList();
                cluster.saveBackup();
            }
            case RESTORE -> restore();
        }
    }

    private void kill(final int id) {
        cluster.processes.kill(id);
        load.workers.awaitProgress();
        cluster.start(id);
    }

    private void pause(final int id) {
        cluster.processes.signal(id, "STOP");
        load.workers.awaitProgress();
        cluster.processes.signal(id, "CONT");
    }

    /**
     * New owners queue while the old ones still run. Every second restore sits out the cluster's
     * wait; the others stop the old owners and end it.
     */
    private void restore() {
        final boolean endsWait = restores++ % 2 == 0;
        final FeatureLoad lost = load;
        try (lost) {
            lost.abandon();
            shell.onOutage();
            cluster.restore();
            final long startedNs = System.nanoTime();
            load = new FeatureLoad(cluster, random.nextLong());
            load.prepare(grants);
            for (int shard = 0; shard < JournalCluster.SHARDS; shard++) {
                load.shards.get(shard).checkRestored(lost.shards.get(shard),
                        beforeBackup.get(shard));
                load.shards.get(shard).checkWaitForOldOwners(startedNs);
            }
            load.shards.forEach(ShardLoad::start);
            note("  new clients run");
            lost.shards.forEach(ShardLoad::awaitNoticeOfRestore);
            note("  old watchers were told");
            if (!endsWait) {
                load.workers.awaitProgress();
            }
        }
        lost.workers.awaitStop();
        if (endsWait) {
            shell.stop();
            cluster.operate("locks --end-wait");
        }
    }

    private int target(final String kind, final int number) {
        note("  " + kind + " " + number);
        return number;
    }

    private void note(final String text) {
        events.add(LocalTime.now(ZoneId.systemDefault()) + " " + text);
    }

    private String summary() {
        return "-Dtogether.seed=" + SEED + "\n" + String.join("\n", events);
    }
}
