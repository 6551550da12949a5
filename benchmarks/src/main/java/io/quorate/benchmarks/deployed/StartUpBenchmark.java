package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.AnswersQuestion;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * How soon do three members that are launched together answer a first {@code put}? Members and
 * client are started by the server's launcher, with the settings of {@code examples/} and empty
 * directories. The time ends when the client's process has ended.
 *
 * <p>Expect it to be the processor time of four JVMs that start, divided by the processors, and an
 * election. {@code archive=off} shows what the archive of classes saves.
 */
@AnswersQuestion("How soon do three members that are launched together answer a first put?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 1)
@Measurement(iterations = 5)
public class StartUpBenchmark {
    private static final int MEMBERS = 3;

    @Param({"on", "off"})
    public String archive;

    private List<String> launcher;
    private ProcessCluster cluster;

    @Setup(Level.Trial)
    public void prepare() throws IOException, InterruptedException {
        launcher = List.of("env", "QUORATE_CLASS_ARCHIVE=" + archive,
                "JAVA_HOME=" + System.getProperty("java.home"),
                Path.of(System.getProperty("quorate.home", ""), "server/target/quorate/bin/quorate")
                        .toString());
        run("--prepare");
    }

    @Benchmark
    public void firstPut() throws IOException, InterruptedException {
        cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(MEMBERS).launcher(launcher));
        run("client", cluster.remote().file().toString(), "--timeout", "60s", "put", "key", "1");
    }

    private void run(final String... words) throws IOException, InterruptedException {
        final Process process =
                new ProcessBuilder(Stream.concat(launcher.stream(), Stream.of(words)).toList())
                        .redirectErrorStream(true).start();
        final String said =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("quorate " + words[0] + " failed: " + said);
        }
    }

    @TearDown(Level.Iteration)
    public void stop() {
        cluster.close();
    }
}
