package io.quorate.server;

import io.quorate.locks.Coordinator;
import io.quorate.node.NodeConfig;
import io.quorate.shard.ShardedNode;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.Query;
import io.quorate.typed.TypedStateMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** A service that embeds a member, with a typed state machine inside each shard's coordinator. */
final class JournalMember extends TypedStateMachine {
    record Append(long id) implements Command<Head> {}

    record GetHead() implements Query<Head> {}

    /** How many commands were applied, and a digest of their ids and order. */
    record Head(long count, long digest) {
        static final Head EMPTY = new Head(0, 0);

        Head after(final long id) {
            return new Head(count + 1, digest * 1_000_003 + id);
        }
    }

    private Head head = Head.EMPTY;

    private JournalMember() {
        super(Codec.records());
        onCommand(Append.class, this::append);
        onQuery(GetHead.class, query -> head);
        onSnapshot(Head.class, () -> head, saved -> head = saved);
    }

    private Head append(final Append command) {
        head = head.after(command.id());
        return head;
    }

    /** Runs the member of that file until standard input ends, so it never outlives the test. */
    public static void main(final String[] arguments) throws IOException {
        System.setProperty("java.util.logging.SimpleFormatter.format",
                "%1$tT.%1$tL %4$s %5$s%6$s%n");
        final ShardedNode node = ShardedNode.launch(NodeConfig.load(Path.of(arguments[0])),
                shard -> Coordinator.around(new JournalMember()));
        try (node) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
