package io.quorate.server.admin;

import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Transfers the leadership of all shards, one after the other. A shard that refuses does not stop
 * the others, and each reason is said once, with the shards that gave it.
 */
final class ShardLeadershipTransfers {
    private final int shards;
    private final IntFunction<String> transfer;
    private final Predicate<CommandFailedException> isHopeless;

    /**
     * @param transfer   transfers one shard and says what was done; throws
     *                   {@link CommandFailedException} if it was refused
     * @param isHopeless whether a refusal would come from all other shards too, and slowly
     */
    ShardLeadershipTransfers(final int shards, final IntFunction<String> transfer,
            final Predicate<CommandFailedException> isHopeless) {
        this.shards = shards;
        this.transfer = transfer;
        this.isHopeless = isHopeless;
    }

    /**
     * Transfers the leadership of each shard in turn, and prints a line as each is done.
     *
     * @throws CommandFailedException at the end, if some were not done, with a line for each reason
     */
    void run(final CommandOutput out) {
        final Map<String, List<Integer>> refused = new LinkedHashMap<>();
        int next = 0;
        CommandFailureCode failure = CommandFailureCode.FAILED;
        boolean goesOn = true;
        while (goesOn && next < shards) {
            final int shard = next++;
            try {
                out.print("shard " + shard + ": " + transfer.apply(shard));
            } catch (final CommandFailedException e) {
                out.print("shard " + shard + ": failed");
                refused.computeIfAbsent(e.getMessage(), reason -> new ArrayList<>()).add(shard);
                failure = failure == CommandFailureCode.IN_DOUBT ? failure : e.failure();
                goesOn = !isHopeless.test(e);
            }
        }
        if (!refused.isEmpty()) {
            throw new CommandFailedException(failure, describe(refused, shards - next));
        }
    }

    private String describe(final Map<String, List<Integer>> refused, final int untried) {
        final int count = untried + refused.values().stream().mapToInt(List::size).sum();
        final StringJoiner lines = new StringJoiner(System.lineSeparator() + "  ");
        lines.add("the transfer failed for " + count + " of " + shards + " shards; you can run the"
                + " command again");
        refused.forEach((reason, ofShards) -> lines.add(name(ofShards) + ": " + reason));
        if (untried > 0) {
            lines.add("the remaining shards were not tried, because they would fail in the same"
                    + " way");
        }
        return lines.toString();
    }

    private String name(final List<Integer> some) {
        final StringJoiner numbers = new StringJoiner(", ");
        some.forEach(shard -> numbers.add(shard.toString()));
        return some.size() == shards ? "all shards"
                : (some.size() == 1 ? "shard " : "shards ") + numbers;
    }
}
