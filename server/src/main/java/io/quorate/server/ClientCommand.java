package io.quorate.server;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.MemberStatus;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code quorate client}: sends commands, reads and operator requests to a running cluster. */
@Command(name = "client", subcommands = {StatusCommand.class, MembersCommand.class,
    ListCommand.class, FoundCommand.class, UpgradeCommand.class},
        header = "Puts, gets, and looks after the members of a running cluster.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate client FILE ACTION [WORD...] [--timeout TIME]",
        commandListHeading = "%nActions:%n",
        description = """

            FILE is what a member was started from, or any that names cluster.id, transport and
            member.1 and so on. The leader is found by itself. What is put is executed once, however
            often it had to be sent.
            """,
        footer = """

            Examples:
              quorate client examples/cluster-1.properties put greeting hello
              quorate client examples/cluster-1.properties get greeting --level local
              quorate client examples/cluster-1.properties cas greeting hello goodbye
              quorate client examples/cluster-1.properties list greet
              quorate client examples/cluster-1.properties status
              quorate client examples/cluster-1.properties members add 4 127.0.0.1:9004

            Exit codes: 0 done; 1 not done, or no such key; 2 what was typed, or FILE, is wrong.""")
public final class ClientCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Parameters(index = "0", paramLabel = "FILE", description = "Names the members.")
    private Path file;

    @Option(names = "--timeout", paramLabel = "TIME", scope = ScopeType.INHERIT,
            description = "How long to try: status 1s, members and upgrade 1m, else 10s.")
    private String timeout;

    @Override
    public Integer call() {
        throw new BadInputException("say what to do: get, put, cas, delete, list, status,"
                + " members, found, upgrade, transfer, snapshot or skip;"
                + " \"quorate client --help\" tells more");
    }

    /** The cluster of FILE, with {@code --timeout}, or this timeout if none was given. */
    ClusterAccess cluster(final Duration unlessGiven) {
        return new ClusterAccess(file, timeout == null ? unlessGiven : Durations.parse(timeout));
    }

    @Command(name = "get", header = "Prints the value of a key.", mixinStandardHelpOptions = true)
    int get(@Parameters(paramLabel = "KEY", description = "Any text.") final String key,
            @Option(names = "--level", paramLabel = "LEVEL", defaultValue = "linearizable",
                    description = "How fresh: linearizable (unless given), lease, bounded, local.")
            final String level) {
        final ReadLevel wanted = levelOf(level);
        return show(cluster(TIMEOUT).ofKey(key)
                .ask(client -> client.read(wanted, KeyValue.get(key))));
    }

    private static ReadLevel levelOf(final String label) {
        for (final ReadLevel level : ReadLevel.values()) {
            if (level.name().toLowerCase(Locale.ROOT).equals(label)) {
                return level;
            }
        }
        throw new BadInputException("--level " + label
                + " is no level; say linearizable, lease, bounded or local");
    }

    @Command(name = "put", header = "Sets the value of a key.", mixinStandardHelpOptions = true)
    int put(@Parameters(paramLabel = "KEY", description = "Any text.") final String key,
            @Parameters(paramLabel = "VALUE", description = "Any text.") final String value) {
        return execute(key, KeyValue.put(key, value));
    }

    @Command(name = "cas", header = "Sets the value of a key if its value is the expected one.",
            mixinStandardHelpOptions = true)
    int cas(@Parameters(paramLabel = "KEY", description = "Any text.") final String key,
            @Parameters(paramLabel = "[EXPECTED] VALUE", arity = "1..2",
                    description = "With VALUE alone, the key is expected not to be there.")
            final List<String> values) {
        final boolean isAbsent = values.size() == 1;
        return execute(key, KeyValue.cas(key, isAbsent ? null : values.get(0),
                values.get(values.size() - 1)));
    }

    @Command(name = "delete", header = "Removes a key.", mixinStandardHelpOptions = true)
    int delete(@Parameters(paramLabel = "KEY", description = "Any text.") final String key) {
        return execute(key, KeyValue.delete(key));
    }

    private int execute(final String key, final byte[] command) {
        return show(cluster(TIMEOUT).ofKey(key).ask(client -> client.submit(command)));
    }

    /** Prints the store's reply. A value is printed alone, so that scripts can use it. */
    private int show(final Reply reply) {
        final KeyValue.Status status = KeyValue.status(reply.bytes());
        final String value = KeyValue.text(reply.bytes());
        switch (status) {
            case OK -> out().println(value == null ? "ok" : value);
            case NOT_FOUND -> out().println("there is no such key");
            case MISMATCH -> out().println(value == null ? "the value is another, or there is none"
                    : "the value is " + value);
            case FULL -> throw new IllegalStateException("the store is FULL: until the cluster is"
                    + " upgraded it holds " + KeyValueStore.OLD_KEYS_MAX + " keys, each with its"
                    + " value in " + KeyValueStore.OLD_BYTES_MAX + " bytes; run \"quorate client"
                    + " FILE upgrade\" once all members have this build");
            case TOO_LONG -> throw new IllegalStateException("the value is longer than a reply may"
                    + " be; raise max-reply in the members' files");
            case MALFORMED -> throw new IllegalStateException("the store takes no empty key, and"
                    + " none of 32 KiB or more until the cluster is upgraded");
        }
        return status == KeyValue.Status.OK ? ExitCode.OK : ExitCode.FAILED;
    }

    @Command(name = "transfer", header = "Has another member lead.",
            mixinStandardHelpOptions = true)
    int transfer(@Parameters(paramLabel = "ID", arity = "0..1", defaultValue = "0",
            description = "Who is to lead; the best there is unless given.") final int id) {
        new LeadershipTransfers(cluster(TIMEOUT), id).run(out());
        return ExitCode.OK;
    }

    @Command(name = "skip", header = "Has no member execute an entry that stops them all.",
            mixinStandardHelpOptions = true)
    int skip(@Parameters(paramLabel = "ENTRY", description = "As the members' failure names it;"
            + " start them with hold-entries = ENTRY first.") final long entry,
            @Option(names = "--shard", paramLabel = "SHARD", defaultValue = "0",
                    description = "The shard of that entry, in a cluster that has several.")
            final int shard,
            @Option(names = "--timers", description = "Skips the timers that expire with it, too.")
            final boolean withTimers) {
        final ClusterAccess cluster = cluster(TIMEOUT);
        if (shard < 0 || shard >= cluster.shards()) {
            throw new BadInputException("--shard " + shard + " is not there; the file says"
                    + " shards = " + cluster.shards() + ", and they are numbered from 0");
        }
        final Reply reply = cluster.shard(shard).askLeader((client, members) ->
                withTimers ? client.skipWithTimers(entry) : client.skip(entry));
        out().println("entry " + entry + " is skipped by every member; " + reply.text());
        return ExitCode.OK;
    }

    @Command(name = "snapshot", header = "Has a member, or each of them, take a snapshot.",
            mixinStandardHelpOptions = true)
    int snapshot(@Parameters(paramLabel = "ID", arity = "0..1", defaultValue = "0",
            description = "Which member; each of them unless given.") final int id) {
        cluster(TIMEOUT).eachShard(out(), shard -> snapshots(shard, id));
        return ExitCode.OK;
    }

    private static String snapshots(final ClusterAccess shard, final int id) {
        final StringJoiner done = new StringJoiner(System.lineSeparator());
        for (final Peer member : shard.members(id)) {
            final long asked = shard.askMember(member, client -> client.snapshot()).index();
            final MemberStatus status = shard.awaitMember(member,
                    at -> at.positions().snapshot() >= asked);
            done.add("member " + member.id() + ": snapshot of entry "
                    + status.positions().snapshot());
        }
        return done.toString();
    }
}
