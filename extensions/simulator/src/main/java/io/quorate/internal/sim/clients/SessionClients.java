package io.quorate.internal.sim.clients;

import io.quorate.internal.sessions.SessionTable;
import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.cluster.SimulatedClientGroup;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.ObservedStateMachine;
import io.quorate.internal.sim.faults.ProcessFaults;
import io.quorate.internal.sim.settings.FaultSwitches;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.session.SessionLimits;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Clients with sessions, which send again on every error and without one, to any member, also what
 * was answered long ago; fall silent until their sessions end; and go on in new ones. Held against
 * it: each command is executed at most once and in the order of its session, and all answers to it
 * are one (I12).
 */
public final class SessionClients implements SimulatedClientGroup {
    /** One more client than there may be sessions, which end after seconds. */
    public static final SessionLimits LIMITS = new SessionLimits(3, 4, 5_000);
    private static final int CLIENTS = 4;
    private static final int WINDOW = 3;
    private static final long MEAN_NS = RunParameters.SECONDS;
    private static final long SILENCE_NS = 12 * RunParameters.SECONDS;

    /**
     * Returns the session limits of a run. If the production client has faults, they allow a
     * session for every client.
     */
    public static SessionLimits limits(final FaultSwitches faults) {
        return !faults.has(Fault.CLIENT) ? LIMITS : new SessionLimits(CLIENTS + 1,
                LIMITS.window(), LIMITS.timeoutMs());
    }

    /** One client, across its sessions. */
    private static final class Client {
        private final List<Command> outstanding = new ArrayList<>();
        private long session;                            // 0 while it has none
        private long nextSeq;
        private long silentUntilNs;
    }

    /** A command from its first attempt on. */
    private record Command(int number, Client client, long session, long seq, DirectBuffer bytes) {
    }

    private final SimulationContext sim;
    private final ReplyChecker replies;
    private final ProcessFaults faults;
    private final SeededRandom random;
    private final Workload workload;
    private final ClientRequest request = ClientRequest.allocated();
    private final List<Command> commands = new ArrayList<>();        // number - 1 is its place
    private final List<Client> clients =                 // the last comes when all is over
            Stream.generate(Client::new).limit(CLIENTS + 1).toList();
    private final BitSet sent = new BitSet();                        // by number
    private final BitSet sentAgain = new BitSet();

    public SessionClients(final SimulationContext sim, final ReplyChecker replies,
            final ProcessFaults faults, final SeededRandom random, final Workload workload) {
        this.sim = sim;
        this.replies = replies;
        this.faults = faults;
        this.random = random;
        this.workload = workload;
    }

    public void begin() {
        sim.repeat(random, MEAN_NS / CLIENTS, this::come);
    }

    private void come() {
        final Client client = clients.get(random.below(CLIENTS));
        final SimulatedNode node = sim.anyNode(random);
        if (node.isUp() && sim.time.nowNs() >= client.silentUntilNs) {
            act(client, node);
            node.wakeSoon();
        }
    }

    private void act(final Client client, final SimulatedNode node) {
        if (client.session == 0) {
            open(client, node);
        } else if (random.chance(0.01)) {
            client.silentUntilNs = sim.time.nowNs() + SILENCE_NS;
        } else if (random.chance(0.1)) {
            sendAnother(client, node);
        } else if (client.outstanding.size() < WINDOW && random.chance(0.6)) {
            sendNew(client, node);
        } else if (!client.outstanding.isEmpty()) {
            send(client.outstanding.get(random.below(client.outstanding.size())), node);
        }
    }

    private void open(final Client client, final SimulatedNode node) {
        request.kind(ClientRequest.OPEN_SESSION, 0).correlation(-1 - clients.indexOf(client))
                .session(0).seq(0, 0);
        node.submitter(this).submit(request, new UnsafeBuffer(0, 0), 0, 0);
    }

    /** Starts one more client after the faults have ended. It retries until it has a session. */
    public void comeAnew() {
        if (!isNewServed()) {
            sim.leaders().forEach(leader -> {
                open(clients.get(CLIENTS), leader);
                leader.wakeSoon();
            });
            sim.time.after(sim.cluster.electionNsMax(), this::comeAnew);
        }
    }

    /** Whether the client that {@link #comeAnew} started has got a session. */
    public boolean isNewServed() {
        return clients.get(CLIENTS).session != 0;
    }

    /** Lets one client submit another command to that node, if it has a session with room. */
    void submitAt(final SimulatedNode node, final SeededRandom which) {
        final Client client = clients.get(which.below(CLIENTS));
        if (client.session != 0 && client.outstanding.size() < WINDOW
                && sim.time.nowNs() >= client.silentUntilNs) {
            sendNew(client, node);
        }
    }

    /** Resends a random recent command of the client, even if it was answered or given up. */
    private void sendAnother(final Client client, final SimulatedNode node) {
        final int number = commands.size() - random.below(Math.min(20, commands.size() + 1));
        if (number > 0 && commands.get(number - 1).client == client) {
            send(commands.get(number - 1), node);
        }
    }

    private void sendNew(final Client client, final SimulatedNode node) {
        final int number = commands.size() + 1;
        final Command command = new Command(number, client, client.session, client.nextSeq++,
                ObservedStateMachine.numbered(-number, workload.harmless(random)));
        commands.add(command);
        replies.inSession(-number, command.session, command.seq);
        client.outstanding.add(command);
        send(command, node);
    }

    private void send(final Command command, final SimulatedNode node) {
        sentAgain.set(command.number, sent.get(command.number));
        sent.set(command.number);
        request.kind(ClientRequest.COMMAND, 0).correlation(command.number)
                .session(sim.plant.session(command.session))
                .seq(command.seq, Math.min(command.seq, firstOutstanding(command)));
        sim.note(Event.SUBMIT, node, -command.number, command.seq);
        node.submitter(this).submit(request, command.bytes, 0, command.bytes.capacity());
    }

    private static long firstOutstanding(final Command of) {
        final List<Command> all = of.client.outstanding;
        return of.session == of.client.session && !all.isEmpty() ? all.get(0).seq : of.seq;
    }

    // ---- answered -------------------------------------------------------------------------------

    @Override
    public void onAnswer(final SimulatedNode node, final Answer answer) {
        final long correlation = answer.correlationId();
        if (correlation < 0) {
            onOpened(clients.get((int) (-1 - correlation)), answer);
            return;
        }
        final int number = (int) correlation;
        final Command command = commands.get(number - 1);
        sim.note(Event.ANSWER, node, answer.outcome().name(), -number,
                replies.appliedAt(-number), 0, 0);
        if (!faults.unkeptReplies.isUnkept(node, answer, sentAgain.get(number))) {
            faults.longAnswers.check(node, -number, answer.outcome());
        }
        if (answer.outcome() == Outcome.COMMITTED
                || answer.outcome() == Outcome.ANSWER_TOO_LONG) {
            committed(node, command, answer);
        } else if (answer.outcome() == Outcome.SESSION_EXPIRED) {
            sim.struck(Fault.SESSION_ENDED, node);
            ended(command);
        }
    }

    private void onOpened(final Client client, final Answer answer) {
        if (answer.outcome() == Outcome.COMMITTED && client.session == 0) {
            client.session = answer.index();
            client.nextSeq = 1;
        }
    }

    private void committed(final SimulatedNode node, final Command command, final Answer answer) {
        if (answer.outcome() == Outcome.COMMITTED) {
            replies.onCommitted(-command.number, answer);
        } else {
            replies.checkIndex(-command.number, answer);
        }
        if (!command.client.outstanding.remove(command)) {
            sim.struck(Fault.REPETITION, node);
        }
    }

    /**
     * Handles the end of a session. Outstanding commands are sent again, although they may have
     * been executed.
     */
    private void ended(final Command command) {
        if (command.client.session == command.session) {
            command.client.session = 0;
            command.client.outstanding.clear();
        }
    }

    /** Checks that members which have applied the same entries have the same sessions. */
    public void check() {
        for (final SimulatedNode node : sim.nodes) {
            final SimulatedNode first = sim.nodes.get(0);
            if (node.isUp() && first.isUp()
                    && node.agent().appliedIndex() == first.agent().appliedIndex()
                    && !areAlike(node.agent().sessions(), first.agent().sessions())) {
                throw new RuleViolation("I12 sessions: nodes {} and {} have applied the same"
                        + " entries but have different sessions", first.id(), node.id());
            }
        }
        sim.announce(0, "session commands executed:", commands.stream()
                .filter(command -> replies.appliedAt(-command.number) != 0).count());
    }

    /**
     * Returns whether two session tables are equal. Before the first session their limits are
     * ignored, as each member still has its own.
     */
    private static boolean areAlike(final SessionTable one, final SessionTable other) {
        final boolean areUnused = one.maxReply() < 0 && other.maxReply() < 0
                && one.size() == 0 && other.size() == 0;
        return areUnused ? one.nowMs() == other.nowMs() : one.hash() == other.hash();
    }
}
