package io.quorate.server;

import io.quorate.CompilerThreads;
import io.quorate.Quorate;
import io.quorate.internal.liveness.LinkRehearsal;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.config.SettingsFile;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.internal.warmup.ElectionWarmup;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.ProcessReport;
import io.quorate.node.RaftNode;
import io.quorate.node.Recovery;
import io.quorate.node.Threading;
import io.quorate.port.StorageException;
import io.quorate.port.TransportException;
import io.quorate.server.cli.AddressUnavailableException;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.RedactedSettings;
import io.quorate.server.cli.Verb;
import io.quorate.server.monitoring.MonitoringServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate node}: runs one member in this process until a signal stops it. */
@Command(name = "node",
        header = "Runs one member of a cluster, configured by a properties file.",
        synopsisHeading = "%nUsage: ",
        description = """

        The member serves a key-value store, which you read and write with "quorate client". It logs
        its data directory, whether it found existing data there, elections, and members that come,
        go and change. If FILE sets metrics.address, it serves /metrics, /live and /ready. If FILE
        lists only one member, that member runs standalone. SIGTERM or Ctrl-C stops the member
        cleanly: a leader transfers leadership first, and no accepted command is lost. SIGHUP is
        ignored.

        A member with an empty directory waits, without a vote, until you found the cluster with
        "quorate client FILE found", or until "members add" or "members replace" takes it in.

        Exit codes: 0 stopped by a signal; 1 failure; 2 the member refuses FILE or its data
        directory; 3 the member cannot listen on its address.
        """,
        footer = """

        "quorate init" writes the files of a cluster. This is a FILE for a standalone member:
          cluster.id = 7
          member.1   = 127.0.0.1:9001
          directory  = /var/lib/quorate/1""")
public final class NodeCommand extends Verb {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    /** A disk that keeps damaging data needs an operator. */
    private static final int RESTARTS_MAX = 3;
    private static final int WARMUP_LOSSES = 280;        // the compiler takes code after 256 calls

    @Parameters(index = "0", paramLabel = "FILE", description = "The member's configuration.")
    private Path file;

    @Option(names = "--found", description = "Founds a cluster of this member alone. It is for the"
            + " first start, and is refused if the directory has data.")
    private boolean isFounding;

    private NodeLog log;
    private String shown = "";
    private boolean isWarmedUp;

    @Override
    public Integer call() {
        log = new NodeLog(out(), spec.commandLine().getErr(), ZoneId.systemDefault());
        log.takeLibraries();
        final StopSignal signal = StopSignal.install(log::info);
        int code = ExitCode.FAILED;
        try {
            run(signal);
            code = ExitCode.OK;
        } catch (final RuntimeException e) {     // printed here, as finish() may be the end
            code = new CommandRunner(out(), spec.commandLine().getErr(), UnaryOperator.identity())
                    .report(e);
        } finally {
            signal.finish(code);
        }
        return code;
    }

    private void run(final StopSignal signal) {
        final SettingsFile settings;
        final NodeConfig config;
        try {
            settings = SettingsFile.read(file);
            config = settings.load(NodeConfigBuilder::build);
            if (isFounding) {
                requireSoleAndEmpty(config);
            }
        } catch (final ConfigException | StorageException e) {
            throw new BadInputException(e.getMessage(), e);
        }
        ProcessReport.keepSettings(RedactedSettings.of(settings));
        final boolean isMemberThere = config.disk().holdsMember();
        introduce(config);
        final Optional<MonitoringServer> monitoring =
                settings.get(Settings.METRICS_ADDRESS).map(this::listen);
        RunningMember node;
        try {
            node = runOnce(config, monitoring, isMemberThere, signal);
            for (int left = RESTARTS_MAX; left > 0 && config.disk().isRepaired()
                    && isDamage(node.failure()) && !signal.isRaised(); left--) {
                log.info("starting again to repair the damage: " + node.failure().getMessage());
                node = runOnce(config, monitoring, true, signal);
            }
        } finally {
            monitoring.ifPresent(MonitoringServer::close);
        }
        if (node.failure() != null) {
            throw new IllegalStateException("the node has stopped: " + node.failure().getMessage(),
                    node.failure());
        }
    }

    private void requireSoleAndEmpty(final NodeConfig config) {
        if (config.members().size() > 1) {
            throw new BadInputException("--found is for a single member, but " + file + " lists "
                    + config.members().size() + "; start each of them without it, and then run"
                    + " \"quorate client " + file + " found\"");
        }
        MemberDirectory.requireShards(config.disk().directory(), config.shards());
        if (IntStream.range(0, config.shards()).mapToObj(shard -> ShardConfig.of(config, shard))
                .anyMatch(group -> group.disk().holdsMember()
                        && Recovery.inspect(group).lastIndex() > 0)) {
            throw new BadInputException(config.disk().directory() + " has data, so its cluster is"
                    + " founded already; start the member without --found");
        }
    }

    /** Runs the member until it stops, and returns it closed. */
    private RunningMember runOnce(final NodeConfig config,
            final Optional<MonitoringServer> monitoring, final boolean isMemberThere,
            final StopSignal signal) {
        final RunningMember node = launch(config);
        try (node) {
            monitoring.ifPresent(server -> server.watch(config, node.groups()));
            tellDirectory(config, isMemberThere);
            if (isFounding && config.raft().waitsForOrder()) {
                isFounding = false;
                node.groups().forEach(this::found);
            }
            watch(node, config, signal);
        }
        return node;
    }

    private void found(final RaftNode group) {
        var _ = group.found().exceptionally(refusal -> {
            log.info(refusal.getMessage());
            return null;
        });
    }

    private static boolean isDamage(final Throwable failure) {
        return failure instanceof StorageException e && e.isDamage();
    }

    private MonitoringServer listen(final String address) {
        try {
            final MonitoringServer server = new MonitoringServer(address);
            log.info("serving /metrics, /live and /ready at http://" + address);
            return server;
        } catch (final IOException e) {
            throw new AddressUnavailableException("metrics.address = " + address + " cannot be"
                    + " used (" + e.getMessage() + "); choose a free port on an address of this"
                    + " host", e);
        }
    }

    private static RunningMember launch(final NodeConfig config) {
        try {
            return config.shards() == 1 ? RunningMember.ofOneGroup(config)
                    : RunningMember.ofShards(config);
        } catch (final TransportException e) {
            throw AddressUnavailableException.isCauseOf(e, config)
                    ? new AddressUnavailableException(e) : new BadInputException(e.getMessage(), e);
        } catch (final ConfigException | StorageException | IllegalStateException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private void introduce(final NodeConfig config) {
        final String members = config.members().stream()
                .map(member -> member.id() + (member.address().isEmpty() ? ""
                        : " at " + member.address()))
                .collect(Collectors.joining(", "));
        log.info("Quorate " + Quorate.version() + ", member " + config.memberId() + " of cluster "
                + config.clusterId() + ": "
                + (config.members().size() == 1 ? "standalone"
                        : (config.disk().holdsMember() ? "the file lists " : "") + "members "
                                + members) + "; "
                + config.wire().transport() + ", " + config.disk().storage() + ", "
                + config.disk().durability().label()
                + (config.shards() == 1 ? "" : "; " + config.shards() + " shards"));
    }

    private void tellDirectory(final NodeConfig config, final boolean isMemberThere) {
        if (!config.disk().storage().equals("memory")) {
            log.info("directory " + config.disk().directory().toAbsolutePath().normalize() + ": "
                    + (isMemberThere ? "found this member's files"
                            : "found no member's files, so this member starts empty"));
        }
    }

    private void watch(final RunningMember node, final NodeConfig config, final StopSignal signal) {
        final boolean isInline = config.shards() == 1 && config.threading() == Threading.INLINE;
        final boolean isRepaired = config.disk().isRepaired();
        long lookAtNs = System.nanoTime();
        while (!signal.isRaised() && !Thread.interrupted() && node.isRunning()
                && !(isRepaired && isDamage(node.failure()))) {      // of one shard
            final int work = isInline ? node.doWork() : 0;
            if (System.nanoTime() - lookAtNs >= 0) {
                show(node);
                if (!isWarmedUp && node.isFollowing()) {
                    warmUp();
                }
                lookAtNs = System.nanoTime() + LOOK_NS;
            }
            if (work == 0) {
                LockSupport.parkNanos(isInline ? IDLE_NS : LOOK_NS);
            }
        }
    }

    /** Loads the code of a failover in the background, once this member follows a leader. */
    private void warmUp() {
        isWarmedUp = true;
        final Thread warmup = new Thread(() -> {
            LinkRehearsal.run(WARMUP_LOSSES);
            ElectionWarmup.run(ElectionWarmup.ELECTIONS);
            try {
                CompilerThreads.yieldOnceAtRest();
            } catch (final InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
        }, "quorate-warmup");
        warmup.setDaemon(true);
        warmup.start();
    }

    private void show(final RunningMember node) {
        final String role = node.role();
        if (!role.equals(shown) && node.isRunning()) {
            shown = role;
            log.info(role);
        }
    }
}
