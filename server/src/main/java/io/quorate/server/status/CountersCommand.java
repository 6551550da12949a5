package io.quorate.server.status;

import io.quorate.client.QuorateClient;
import io.quorate.node.NodeCounter;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.ParallelMemberQuery;
import io.quorate.server.client.ParallelMemberQuery.Said;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code quorate client FILE counters}: prints the counters of the members side by side. */
@Command(name = "counters", header = "Prints all counters of each member.",
        description = """

        Counters start at 0 each time a member starts. A later build may add counters.
        """)
public final class CountersCommand extends MemberInspectionVerb {
    private static final Pattern WORD_START = Pattern.compile("_(.)");

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        final ParallelMemberQuery<Map<String, Long>> question =
                ask(cluster, QuorateClient::counters);
        out.set("counters", question.answers().stream()
                .map(said -> said.source().with("values", said.answer())
                        .with("byName", byName(said.answer()))).toList());
        tables(question.answers(), cluster.shards()).forEach(out::print);
        question.requireAll();
    }

    /** Returns the counters that this build knows, under identifiers instead of labels. */
    private static Json byName(final Map<String, Long> byLabel) {
        final Json counters = new Json();
        for (final NodeCounter counter : NodeCounter.values()) {
            if (byLabel.containsKey(counter.label())) {
                counters.with(camelCase(counter.name()), byLabel.get(counter.label()));
            }
        }
        return counters;
    }

    private static String camelCase(final String constant) {
        return WORD_START.matcher(constant.toLowerCase(Locale.ROOT))
                .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }

    /** A table for each shard, with a column for each member. */
    static List<Columns> tables(final List<Said<Map<String, Long>>> answers, final int shards) {
        return answers.stream()
                .collect(Collectors.groupingBy(Said::shard, TreeMap::new, Collectors.toList()))
                .entrySet().stream().map(shard -> table(
                        shards == 1 ? "counter" : "shard " + shard.getKey(), shard.getValue()))
                .toList();
    }

    private static Columns table(final String head, final List<Said<Map<String, Long>>> copies) {
        final Columns table = new Columns(row(head,
                copies.stream().map(said -> "member " + said.member().id())));
        copies.stream().flatMap(said -> said.answer().keySet().stream()).distinct()
                .forEach(label -> table.row(row(label, copies.stream()
                        .map(said -> Objects.toString(said.answer().get(label), "-")))));
        return table;
    }

    private static Object[] row(final String first, final Stream<String> others) {
        return Stream.concat(Stream.of(first), others).toArray();
    }
}
