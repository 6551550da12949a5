package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.OperationsPage.Step;
import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the sessions in docs/operate into real processes, task after task on one cluster, and
 * under a load that notices a write which is lost or runs twice.
 */
@Timeout(1800)
class OperationsPageTest {
    private static final String FOUND = "Start without a member";
    private static final String FIRST_START = "The first start";
    private static final String MAJORITY_LOST = "Lost majority";
    /** The commands during which a member is killed. */
    private static final Pattern CHANGE = Pattern.compile(".*quorate (recover|client \\S+ "
            + "(put|transfer|snapshot|upgrade|skip|report|backup save|members \\w+)) ?.*");
    /** A line that waits a minute for members to start, by its option or by the verb's default. */
    private static final Pattern WAITS_A_MINUTE = Pattern.compile(
            "(.*) --timeout 1m|(quorate client \\S+ (?:found.*|members (?:add|move|replace) .*))");
    private static final Pattern SHELL_BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final Pattern COMMAND =
            Pattern.compile("quorate ((?:node|client|recover|backup|keygen) [^;>|\n]+)");
    private static final int KILL_WITHIN_MS = 120;
    private static final int STEPS = 12;

    private final Random random = new Random(1);
    private PageHosts hosts;
    private CheckedLoad load;
    private long stepsBefore;                            // of the load before the new history
    private boolean isKilling;
    private long poisonIndex;

    @TempDir
    private Path home;

    @Test
    void eachCommandOfThePageIsUnderstood() throws IOException {
        final List<String> commands = OperationsPage.tasks().values().stream().flatMap(List::stream)
                .map(step -> step.command().replaceAll("^sudo -u quorate | \\|\\| true$", ""))
                .filter(command -> command.startsWith("quorate ")).toList();

        assertTrue(commands.size() > 15, commands.toString());
        commands.forEach(command -> CommandRunner.takingArgumentsAsTyped(Main.commands())
                .parseArgs(command.substring("quorate ".length()).split(" ")));
    }

    @Test
    void eachCommandInAShellBlockIsUnderstood() throws IOException {
        final List<String> commands = new ArrayList<>();
        for (final Path page : OperationsPage.all()) {
            SHELL_BLOCK.matcher(Files.readString(page)).results()
                    .flatMap(block -> COMMAND.matcher(block.group(1)).results())
                    .forEach(command -> commands.add(command.group(1).strip()));
        }

        assertTrue(commands.size() >= 8, commands.toString());
        commands.forEach(command -> CommandRunner.takingArgumentsAsTyped(Main.commands())
                .parseArgs(command.split(" ")));
    }

    @Test
    void noPageHasASessionThatIsNeverRun() throws IOException {
        for (final Path page : OperationsPage.all()) {
            assertEquals(Files.readString(page).contains("```console"),
                    OperationsPage.WITH_SESSIONS.contains(page.getFileName().toString()),
                    page + " must be in WITH_SESSIONS exactly if it has a session");
        }
    }

    @Test
    void otherWordsOrMoreRowsThanThePageShowsAreNoticed() {
        final Step step = new Step("alpha", "", List.of("1  leader  7  green", "ok ..."));

        assertTrue(step.shows("1 follower - green\nok then\n", "a warning\n"));
        assertFalse(step.shows("1 follower - red\nok then\n", ""));
        assertFalse(step.shows("2 follower - green\nok then\n", ""));
        assertFalse(step.shows("1 follower - green\nok then\nmore\n", ""));
    }

    @Test
    void onlyAWaitOfAMinuteIsLengthenedForABusyHost() {
        final String client = "quorate client member.properties ";

        assertEquals(client + "skip 7 --timeout 2m", forABusyHost(client + "skip 7 --timeout 1m"));
        assertEquals(client + "found --timeout 2m", forABusyHost(client + "found"));
        assertEquals(client + "put a b", forABusyHost(client + "put a b"));
    }

    @Test
    @Tag("long")
    void eachTaskPrintsWhatThePageShows() throws IOException {
        final Map<String, List<Step>> tasks = OperationsPage.tasks();
        tasks.remove(FOUND);
        run(tasks);
    }

    @Test
    @Tag("long")
    void eachTaskIsEndedByTheSameCommandAfterAMemberWasKilledInIt() throws IOException {
        final Map<String, List<Step>> tasks = new LinkedHashMap<>();
        tasks.put(FOUND, null);                          // comes first, as it needs empty members
        tasks.putAll(OperationsPage.tasks());
        tasks.get(FIRST_START).removeIf(step -> step.command().endsWith(" found"));
        isKilling = true;
        run(tasks);
    }

    private void run(final Map<String, List<Step>> tasks) throws IOException {
        hosts = new PageHosts(home);
        String current = "";
        try {
            for (final Map.Entry<String, List<Step>> task : tasks.entrySet()) {
                current = task.getKey();
                prepare(current);
                perform(current, task.getValue());
                hosts.awaitReady();
                if (current.equals(FIRST_START) || current.equals(MAJORITY_LOST)) {
                    load = new CheckedLoad(hosts.file("alpha"), stepsBefore);
                }
                if (load != null) {
                    load.awaitSteps(STEPS);
                }
            }
            load.end();
            assertEquals("hello\n", client("get greeting").out());
            assertEquals(4, client("get poison").code());
        } catch (final AssertionError | RuntimeException e) {
            throw new AssertionError(current + ": " + e + OperatedCluster.logsIn(home), e);
        } finally {
            CloseHelper.closeAll(load, hosts);
        }
    }

    private Run client(final String words) {
        return Run.client(hosts.file("alpha"), words + " --timeout 1m");
    }

    /** Brings about what the task is there for. */
    private void prepare(final String task) {
        switch (task) {
            case "Prepare a host for maintenance" -> lead("1");
            case "Skip a command" -> {
                hosts.running().forEach(hosts::kill);
                poisonIndex = PoisonedStore.stop(hosts.each().stream().map(hosts::file).toList());
            }
            case "Add a member" -> {
                editAll("$ a member.4 = delta:9001");
                hosts.addKeyOfDelta();
                edit("delta", "scp alpha:/etc/quorate/member.properties ."
                        + " && sed -i 's/^member.id.*/member.id = 4/' member.properties");
            }
            case "Replace a disk" -> editAll("/^member.4 *=/d");
            case "Move a member" -> editAll("s/gamma:/epsilon:/");
            case "Damaged data" -> damage("beta");
            case MAJORITY_LOST -> {
                lead("1");                               // so the survivor has all that was written
                stepsBefore = load.end();                // a new history leaves open calls in doubt
                load.close();
                hosts.running().stream().skip(1).forEach(hosts::kill);
            }
            default -> {
            }
        }
    }

    /** Changes each member's file, as the page asks in words. */
    private void editAll(final String script) {
        hosts.each().forEach(host -> edit(host, "sed -i '" + script + "' member.properties"));
    }

    private void edit(final String host, final String line) {
        assertEquals(0, hosts.type(host, line).code(), line);
    }

    private void lead(final String id) {
        Eventually.until("member " + id + " to lead", () -> client("transfer " + id).code() == 0);
    }

    /** Takes the log of a member once the others have written more, and sees it refused. */
    private void damage(final String host) {
        hosts.type(host, "systemctl stop quorate");
        load.awaitSteps(STEPS);
        assertEquals(0, hosts.type(host, "rm /var/lib/quorate/member/log/*").code());
        edit(host, "echo 'repair = false' >> member.properties");
        hosts.start(host);
        assertEquals(ExitCode.BAD_INPUT, hosts.awaitEnd(host));
        edit(host, "sed -i /^repair/d member.properties");
    }

    private void perform(final String task, final List<Step> steps) {
        final boolean hasChange = steps.stream().anyMatch(OperationsPageTest::isChange);
        for (int i = 0; i < steps.size(); i++) {
            final Step step = steps.get(i);
            final List<String> on =
                    step.host().equals("each") ? hosts.each() : List.of(step.host());
            for (final String host : on) {
                type(host, step);
                final boolean isMiddle = on.size() > 1 ? host.equals(on.get(1)) : i == 0;
                if (isKilling && !hasChange && isMiddle && !task.equals(FOUND)) {
                    hosts.awaitReady();
                    crash(hosts.leader());
                    hosts.awaitReady();
                }
            }
        }
    }

    private static boolean isChange(final Step step) {
        return CHANGE.matcher(step.command()).matches();
    }

    private void type(final String host, final Step step) {
        final String line = step.command().replace("1204", Long.toString(poisonIndex));
        if (isKilling && isChange(step)) {
            final Optional<String> victim = hosts.leader();
            final CompletableFuture<Run> first =
                    CompletableFuture.supplyAsync(() -> hosts.type(host, line));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(KILL_WITHIN_MS)));
            crash(victim);
            final Run before = first.join();
            hosts.awaitAnswers();
            final Run again = hosts.type(host, line);
            assertEquals(0, again.code(), line + ": " + before + ", then " + again);
        } else if (isChange(step) || step.shown().isEmpty() || line.contains("systemctl")) {
            assertShown(step, line, hosts.type(host, forABusyHost(line)));
        } else {
            lookUntilShown(host, step, line);
        }
    }

    /** Members that share a busy host can need most of a minute just to start. */
    private static String forABusyHost(final String line) {
        return WAITS_A_MINUTE.matcher(line).replaceFirst("$1$2 --timeout 2m");
    }

    /** What only looks may meet an election, or a member that is still starting. */
    private void lookUntilShown(final String host, final Step step, final String line) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        final Run first = hosts.type(host, line);
        Run run = first;
        while (!isShown(step, run) && System.nanoTime() - deadlineNs < 0) {
            run = hosts.type(host, line);
        }
        assertShown(step, line + ": " + first + ", and at last", run);
    }

    private static boolean isShown(final Step step, final Run run) {
        return step.fails() == (run.code() != ExitCode.OK) && step.shows(run.out(), run.err());
    }

    private static void assertShown(final Step step, final String line, final Run run) {
        assertTrue(isShown(step, run), line + ": " + run);
    }

    /** Kills a member, and starts it again as systemd would. */
    private void crash(final Optional<String> victim) {
        victim.ifPresent(hosts::kill);
        victim.ifPresent(hosts::start);
    }
}
