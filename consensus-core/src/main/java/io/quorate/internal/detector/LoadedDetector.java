package io.quorate.internal.detector;

import io.quorate.detector.CustomDetector;
import java.lang.reflect.InvocationTargetException;

/** Runs a {@link CustomDetector} that is known by the name of its class. */
final class LoadedDetector extends DetectorBase {
    private final CustomDetector custom;
    private final long heartbeatNs;
    private final long timeoutNs;

    LoadedDetector(final String className, final long heartbeatNs, final long timeoutNs,
            final long nowNs) {
        custom = create(className);
        this.heartbeatNs = heartbeatNs;
        this.timeoutNs = timeoutNs;
        custom.start(heartbeatNs, timeoutNs, nowNs);
    }

    /** Throws an {@link IllegalArgumentException} with the remedy if there is no such detector. */
    static CustomDetector create(final String className) {
        try {
            final Class<?> type = Class.forName(className);
            if (!CustomDetector.class.isAssignableFrom(type)) {
                throw refusal(className, "must implement " + CustomDetector.class.getName(), null);
            }
            return type.asSubclass(CustomDetector.class).getConstructor().newInstance();
        } catch (final ClassNotFoundException e) {
            throw refusal(className, "is not on the class path; add its jar there, which for the"
                    + " command quorate is the variable QUORATE_CLASS_PATH", e);
        } catch (final InvocationTargetException e) {
            throw refusal(className, "has failed in its constructor: " + e.getCause(), e);
        } catch (final IllegalAccessException e) {
            throw refusal(className, "must be a public class, and on the module path its module"
                    + " must open its package to io.quorate.core", e);
        } catch (final ReflectiveOperationException e) {
            throw refusal(className,
                    "must be a public class with a public constructor without parameters", e);
        } catch (final LinkageError e) {
            throw refusal(className, "cannot be loaded: " + e, e);
        }
    }

    private static IllegalArgumentException refusal(final String className, final String why,
            final Throwable cause) {
        return new IllegalArgumentException("detector = " + className + " " + why, cause);
    }

    @Override
    void reset(final long nowNs) {
        custom.start(heartbeatNs, timeoutNs, nowNs);
    }

    @Override
    void messageReceived(final long nowNs) {
        custom.onHeard(nowNs);
    }

    @Override
    public long deadlineNs() {
        return custom.deadlineNs();
    }
}
