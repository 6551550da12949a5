package io.quorate.benchmarks.cli;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/**
 * Counts the benchmarks that failed. JMH prints the error of a failed iteration, but still shows
 * the earlier iterations as a result.
 */
final class BenchmarkFailureCounter {
    private final OutputFormat target;
    private final JmhFailureLog log = new JmhFailureLog();
    private int open;

    /** Counts failures and passes all output on to {@code target}. */
    BenchmarkFailureCounter(final OutputFormat target) {
        this.target = target;
    }

    /** The format to hand to JMH. */
    OutputFormat format() {
        return (OutputFormat) Proxy.newProxyInstance(OutputFormat.class.getClassLoader(),
                new Class<?>[] {OutputFormat.class}, this::pass);
    }

    private Object pass(final Object proxy, final Method method, final Object[] arguments)
            throws Throwable {
        if (method.getName().equals("startBenchmark")) {
            open++;
        } else if (method.getName().equals("endBenchmark")
                && arguments[0] instanceof BenchmarkResult result && isWhole(result)) {
            open--;
        } else if (method.getName().equals("println") && arguments[0] instanceof String text) {
            text.lines().forEach(log::add);
        } else if (method.getName().equals("endRun")) {
            return null;
        }
        try {
            return method.invoke(target, arguments);
        } catch (final InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static boolean isWhole(final BenchmarkResult result) {
        final BenchmarkParams params = result.getParams();
        return result.getIterationResults().size()
                >= Math.max(1, params.getForks()) * params.getMeasurement().getCount();
    }

    /** How many benchmarks have failed, once JMH has ended. */
    int failed() {
        return open;
    }

    /** Describes the first failure. */
    ForkStarter.Failure failure() {
        return log.failure();
    }
}
