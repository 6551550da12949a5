package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.Main;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The members of a cluster as processes of {@code quorate node} in a {@link Sandbox}. */
final class Members {
    /** Timeouts so long that a quick election proves that the link noticed an end. */
    static final String LONG_TIMEOUTS = "heartbeat = 100ms\nelection-timeout = 10s..11s\n";

    private static final Pattern LEADER = Pattern.compile("leader of term (\\d+)");

    private final Sandbox host;
    private final int count;
    private final Map<Integer, Process> processes = new HashMap<>();
    private String wrapper = "";
    private Class<?> main = Main.class;

    private record Election(int leader, int term) {
    }

    /** Writes the members' files, with those settings; in them {@code ID} stands for the id. */
    Members(final Sandbox host, final int count, final String settings) {
        this.host = host;
        this.count = count;
        final StringBuilder common = new StringBuilder("cluster.id = 7\ndetector.link = tcp\n");
        ids().forEach(id -> common.append("member." + id + " = 127.0.0.1:" + port(id) + "\n"));
        ids().forEach(id -> host.write(id + ".properties", common + "member.id = " + id + "\n"
                + settings.replace("ID", Integer.toString(id))));
    }

    /** Settings for a log in segments of 1 MiB below that folder. */
    static String onDisk(final String folder, final String storage, final String durability) {
        return "directory = " + folder + "/data-ID\nstorage = " + storage + "\ndurability = "
                + durability + "\nsegment = 1MiB\nmax-command = 64KiB\nbootstrap = true\n";
    }

    static int port(final int id) {
        return 9000 + id;
    }

    List<Integer> ids() {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    /** Sets a command that executes its arguments, for all later members and clients. */
    Members wrapIn(final String command) {
        wrapper = command;
        return this;
    }

    /** Sets the main class of all later members. */
    Members runWith(final Class<?> mainClass) {
        main = mainClass;
        return this;
    }

    /** Starts all members, and waits until one leads and all watch each other. */
    Members startAll() {
        ids().forEach(this::start);
        await("a leader", () -> term() > 0);
        awaitLinks();
        return this;
    }

    void awaitLinks() {
        await("all links", () -> host.run("ss -Hti state established").lines()
                .filter(line -> line.contains("bytes_received:24 "))
                .count() == 2L * count * (count - 1));
    }

    /** Starts a member. What it prints is appended to its {@link #log}. */
    Process start(final int id) {
        processes.put(id, host.start("exec " + wrapper + " " + Sandbox.java(main) + " node "
                + id + ".properties >> " + id + ".log 2>&1"));
        return process(id);
    }

    Process process(final int id) {
        return processes.get(id);
    }

    /** Sends a signal, such as {@code TERM}. */
    void signal(final int id, final String signal) {
        host.run("kill -" + signal + " " + process(id).pid());
    }

    /** Waits until a member has ended, and returns its exit code. */
    int awaitEnd(final int id) {
        await("the end of member " + id, () -> !process(id).isAlive());
        return process(id).exitValue();
    }

    void kill(final int id) {
        signal(id, "KILL");
        awaitEnd(id);
    }

    /** Kills the leader; with {@link #LONG_TIMEOUTS} only its links can tell the others in time. */
    void assertThatLinksNoticeAKilledLeader() {
        final int term = term();
        final long startNs = System.nanoTime();
        kill(leader());
        await("a new leader", () -> term() > term);
        assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(9), this::logs);
    }

    String log(final int id) {
        return host.read(id + ".log");
    }

    String logs() {
        return String.join("\n", ids().stream().map(this::log).toList());
    }

    /** Waits until a member has printed that text so many times. */
    void awaitLog(final int id, final String text, final int times) {
        await("\"" + text + "\"", () -> log(id).split(Pattern.quote(text), -1).length > times);
    }

    /** The newest term in which a member has led; 0 if none has. */
    int term() {
        return newestElection().term;
    }

    int leader() {
        return newestElection().leader;
    }

    private Election newestElection() {
        return ids().stream().flatMap(id -> LEADER.matcher(log(id)).results()
                .map(found -> new Election(id, Integer.parseInt(found.group(1)))))
                .max(Comparator.comparingInt(Election::term)).orElse(new Election(0, 0));
    }

    /** Runs {@code quorate client} with those words, and returns the last line that it printed. */
    String client(final String words) {
        final Sandbox.Result result = attempt(words + " --timeout 60s");
        assertEquals(0, result.code(), () -> result.text() + "\n" + logs());
        return result.text().substring(result.text().lastIndexOf('\n') + 1);
    }

    /** Runs {@code quorate client} with those words; it may fail. */
    Sandbox.Result attempt(final String words) {
        return host.attempt("exec " + wrapper + " " + Sandbox.java(Main.class)
                + " client 1.properties " + words);
    }

    /** Waits for a condition; a failure shows what the members have printed. */
    void await(final String what, final BooleanSupplier condition) {
        Sandbox.await(() -> what + "\n" + logs(), condition);
    }

    /** Checks for that long that all members run, and that no other leader is elected. */
    void assertSteadyFor(final Duration time) {
        final int term = term();
        final long startNs = System.nanoTime();
        await("the time to pass", () -> {
            assertTrue(processes.values().stream().allMatch(Process::isAlive), this::logs);
            assertEquals(term, term(), this::logs);
            return System.nanoTime() - startNs > time.toNanos();
        });
    }
}
