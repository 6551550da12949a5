package io.quorate.internal.calls;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.waits.WaitGuard;
import io.quorate.node.MemberStatus;
import io.quorate.node.MembershipView;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** What Quorate's own services may ask of a client, beyond its API. Any thread may call. */
public interface ClientCalls {
    /** Starts a call, and returns a future that fails unless the call is executed. */
    CompletableFuture<Reply> future(CallKind kind, int level, byte[] body);

    /** Starts a call whose reply goes to {@code onReply}. */
    void begin(CallKind kind, int level, byte[] body, Consumer<Reply> onReply);

    /** Starts a query at every member, and returns the replies by member. */
    CompletableFuture<Map<Integer, Reply>> broadcast(CallKind kind, int level, byte[] body);

    /** Executes a command once, and keeps its array, which the caller must leave as it is. */
    default CompletableFuture<Reply> submitUncopied(final byte[] command) {
        return future(CallKind.COMMAND, 0, command);
    }

    /**
     * Executes a command ahead of the calls that are not yet sent, and keeps its array. For the
     * keep-alives of locks.
     */
    default void submitUrgent(final byte[] command, final Consumer<Reply> onReply) {
        begin(CallKind.URGENT, 0, command, onReply);
    }

    /** Runs a query, and keeps its array, which the caller must leave as it is. */
    default CompletableFuture<Reply> readUncopied(final ReadLevel level, final byte[] query) {
        return future(CallKind.READ, level.code(), query);
    }

    /** Runs a query of a lock or watch, in turns with a backlog of reads. Keeps its array. */
    default void readInBackground(final ReadLevel level, final byte[] query,
            final Consumer<Reply> onReply) {
        begin(CallKind.BACKGROUND_READ, level.code(), query, onReply);
    }

    /** Asks the member that this client talks to what its state machine serves. */
    default CompletableFuture<BuiltInServices> services() {
        return future(CallKind.STATUS, 0, new byte[0])
                .thenApply(reply -> MemberStatus.servicesIn(reply.bytes()));
    }

    /** Runs the read that checks a typed command before it is sent, and keeps the array. */
    default CompletableFuture<Reply> checkCommand(final ReadLevel level, final byte[] query) {
        return future(CallKind.CHECK, level.code(), query);
    }

    /** Runs that read at every member, keeps the array, and returns each member's reply. */
    default CompletableFuture<Map<Integer, Reply>> checkCommandEverywhere(final byte[] query) {
        return broadcast(CallKind.CHECK, ReadLevel.LOCAL.code(), query);
    }

    /** Sends one request on behalf of {@code io.quorate.backup.Backup}, and keeps the array. */
    default CompletableFuture<Reply> backupRequest(final int level, final byte[] body) {
        return future(CallKind.BACKUP, level, body);
    }

    /** Decodes the reply to a request for the members. */
    static MembershipView membersIn(final Reply reply) {
        return new MembershipView(
                Configuration.decode(new UnsafeBuffer(reply.bytes()), 0, reply.bytes().length),
                reply.index());
    }

    /**
     * Starts the timeout of a command that waits outside this client. The returned check throws a
     * {@code ClientException} once it has expired.
     */
    Runnable startTimeout();

    /**
     * Whether no member has answered for a call's timeout, but one of another cluster has, as after
     * a restore. Other threads than the client's may see the answer of a moment ago.
     */
    boolean hearsOnlyAnotherCluster();

    /** Returns how many voters the cluster has, or until that is known, the given members. */
    int voterCount();

    /** Returns the executor that completes this client's futures. */
    Executor callbacks();

    /** Returns the members in the file of an empty member that has answered; else null. */
    Configuration listOfEmptyMember();

    /** Returns the failure of a call that may have taken effect. */
    RuntimeException inDoubt(CallKind kind);

    /** Returns the failure of a call that no leader has answered in time. */
    RuntimeException unanswered(CallKind kind);

    /** Marks the calling thread as the only one that will ever run this client. */
    void enter();

    /** Returns the guard of waits for commands, and for other calls that need the leader. */
    WaitGuard guard();

    /** Returns the members that have answered for this client's cluster and history. */
    List<Peer> answering();

    NanoClock clock();

    /** How long a call may take. */
    long callNs();
}
