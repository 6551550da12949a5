package io.quorate.internal.detector;

/**
 * Suspects the peer as soon as one of several detectors does. The number of a check tells which
 * detector it belongs to.
 */
public final class AnyOf extends DetectorBase {
    private final FailureDetector[] detectors;
    private int dueDetector;                                  // the one whose check is due

    /**
     * Combines one or more detectors, which must not be used otherwise.
     *
     * @param nowNs when watching starts
     */
    public AnyOf(final long nowNs, final FailureDetector... detectors) {
        if (detectors.length == 0) {
            throw new IllegalArgumentException("AnyOf needs at least one detector");
        }
        this.detectors = detectors.clone();
        reset(nowNs);
    }

    @Override
    void reset(final long nowNs) {
        for (final FailureDetector detector : detectors) {
            detector.restart(nowNs);
        }
    }

    @Override
    void messageReceived(final long nowNs) {
        for (final FailureDetector detector : detectors) {
            detector.onHeard(nowNs);
        }
    }

    @Override
    boolean checkAnswered(final long check, final long nowNs) {
        return detectorOf(check).onCheckAnswered(check / detectors.length, nowNs);
    }

    @Override
    boolean checkRejected(final long check, final long nowNs) {
        return detectorOf(check).onCheckRejected(check / detectors.length, nowNs);
    }

    private FailureDetector detectorOf(final long check) {
        return detectors[(int) Math.floorMod(check, (long) detectors.length)];
    }

    /**
     * Whether any detector suspects the peer. Asks all of them, as the call also runs their checks.
     */
    @Override
    boolean isOverdue(final long nowNs) {
        boolean isOverdue = false;
        for (final FailureDetector detector : detectors) {
            isOverdue |= detector.isSuspicious(nowNs);
        }
        return isOverdue;
    }

    @Override
    public long deadlineNs() {
        long earliestNs = detectors[0].deadlineNs();
        for (final FailureDetector detector : detectors) {
            if (detector.deadlineNs() - earliestNs < 0) {
                earliestNs = detector.deadlineNs();
            }
        }
        return earliestNs;
    }

    @Override
    public long dueCheck() {
        for (int i = 0; i < detectors.length; i++) {
            final long check = detectors[i].dueCheck();
            if (check != NO_CHECK) {
                dueDetector = i;
                return check * detectors.length + i;
            }
        }
        return NO_CHECK;
    }

    @Override
    public void checkSent() {
        detectors[dueDetector].checkSent();
    }
}
