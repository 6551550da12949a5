package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.deployed.DeployedCrowdBenchmark;
import io.quorate.benchmarks.micro.HandOffBenchmark;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.platform.commons.support.ReflectionSupport;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;

/** A benchmark that is set up as JMH would set it up, so that a test can see what it has built. */
final class PreparedBenchmark implements AutoCloseable {
    /** These build a part of what they time in each iteration, or in the timed method. */
    private static final String BUILT_LATE = "CatchUp.catchUp|Opening.*|StartUp.*";
    /** Their timed methods reach the members over the network, or are a group: all fields count. */
    private static final String INDIRECT = "(DeployedCommits|DeployedCrowd|HandOff|Shards).*";

    private final Object state;
    private final BenchmarkParams params;
    private final boolean isBuiltLate;
    private final Map<String, Object> used = new HashMap<>();
    private final ObjectGraph graph;

    PreparedBenchmark(final BenchmarkListEntry entry, final Map<String, String> values)
            throws ReflectiveOperationException, IOException {
        final String name = BenchmarkCatalogue.shortName(entry)
                .replace("Opening.checksums", "Opening.afterClose");     // opens the same files
        state = Class.forName(entry.getUserClassQName()).getConstructor().newInstance();
        params = inject(entry, values);
        setUp(Level.Trial);
        final Method timed = name.matches(INDIRECT) ? null
                : ObjectGraph.lineage(state.getClass())
                        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .filter(each -> name.endsWith("." + each.getName())).findFirst()
                        .orElseThrow();
        isBuiltLate = name.matches(BUILT_LATE);
        if (isBuiltLate) {
            setUp(Level.Iteration);
            call(timed);
        }
        if (state instanceof DeployedCrowdBenchmark) {
            setUp(Level.Invocation);
        }
        final Predicate<String> isUsed =
                timed == null ? any -> true : FieldsInUse.by(timed)::contains;
        ObjectGraph.fields(state.getClass()).filter(field -> isUsed.test(field.getName()))
                .forEach(field -> used.put(field.getName(), ObjectGraph.read(field, state)));
        addWhatNoFieldShows(name);
        graph = new ObjectGraph(used.values());
    }

    private void addWhatNoFieldShows(final String name) {
        if (state instanceof HandOffBenchmark node) {    // the state of its second producer
            final HandOffBenchmark.Producer second = new HandOffBenchmark.Producer();
            new HandOffBenchmark.Producer().open(node);
            second.open(node);
            used.put("producer", second);
        }
        if (used.get("opened") instanceof Storage storage) {
            final UnsafeBuffer first = new UnsafeBuffer(0, 0);
            storage.log().read(1, 1, 4096, first);
            used.put("firstEntry", first);
        }
        if (used.get("log") instanceof LogStorage log && name.startsWith("Log.read")) {
            used.put("firstRunEnd", log.read(1, log.lastIndex(), 1 << 20, new UnsafeBuffer(0, 0)));
        }
    }

    private BenchmarkParams inject(final BenchmarkListEntry entry, final Map<String, String> values)
            throws ReflectiveOperationException {
        final WorkloadParams workload = new WorkloadParams();
        for (final Map.Entry<String, String> each : values.entrySet()) {
            final Field field = state.getClass().getField(each.getKey());
            field.set(state, field.getType() == String.class ? each.getValue()
                    : Integer.valueOf(each.getValue()));         // it widens to a double
            workload.put(each.getKey(), each.getValue(), 0);
        }
        final IterationParams once =
                new IterationParams(IterationType.WARMUP, 1, TimeValue.NONE, 1);
        return new BenchmarkParams(entry.getUsername(), "", false, 1, new int[] {1}, List.of(), 1,
                0, once, once, entry.getMode(), workload, TimeUnit.SECONDS, 1, "", List.of(), "",
                "", "", "", TimeValue.NONE);
    }

    /** Returns what a probe of {@code parameter-proofs.txt} finds. */
    List<String> probe(final String probe) {
        final List<String> steps = new ArrayList<>(List.of(probe.split("\\.", -1)));
        final String first = steps.remove(0);
        final Stream<Object> starts = first.equals("this")
                ? Stream.ofNullable(used.get(steps.remove(0))) : graph.instancesOf(first);
        return starts.map(each -> String.valueOf(ObjectGraph.follow(each, steps))).distinct()
                .toList();
    }

    private void setUp(final Level level) {
        Stream.of(state.getClass().getMethods()).filter(each -> each.isAnnotationPresent(
                Setup.class) && each.getAnnotation(Setup.class).value() == level)
                .forEach(this::call);
    }

    private void tearDown(final Level level) {
        Stream.of(state.getClass().getMethods()).filter(each -> each.isAnnotationPresent(
                TearDown.class) && each.getAnnotation(TearDown.class).value() == level)
                .forEach(this::call);
    }

    private void call(final Method method) {
        ReflectionSupport.invokeMethod(method, state, Stream.of(method.getParameterTypes())
                .map(type -> type == BenchmarkParams.class ? params : params.getWarmup())
                .toArray());
    }

    @Override
    public void close() {
        if (isBuiltLate) {
            tearDown(Level.Iteration);
        }
        if (state instanceof DeployedCrowdBenchmark) {   // its own teardown judges a timed trial
            CloseHelper.closeAll((AutoCloseable) used.get("gaps"),
                    (AutoCloseable) used.get("crowd"));
        }
        tearDown(Level.Trial);
    }
}
