package io.quorate.client;

/**
 * Measures how long the cluster takes for each call while it cannot keep up with this client. At
 * other times the rate of answers says nothing about what the cluster could do.
 *
 * <p>It takes the quicker of the last two spans, so that one pause refuses no call.
 */
final class CallPace {
    private static final int SPANS_PER_TIMEOUT = 16;
    private static final int ANSWERS_MIN = 4;

    private final long spanNs;
    private boolean isMeasuring;
    private long beganNs;                // of the present span
    private long pressedNs;              // when a call last waited or was refused
    private int answers;
    private double lastNs;               // for each call in the last span; 0 if there was none
    private long slowestNs;              // from sending to the answer, in the present span
    private long slowestBeforeNs;        // and in the last
    private double eachNs;               // 0 while it is not known

    CallPace(final long callNs) {
        spanNs = callNs / SPANS_PER_TIMEOUT;
    }

    /** Records that a call waits for others, or was refused for overload. */
    void onPressure(final long nowNs) {
        pressedNs = nowNs;
        if (!isMeasuring) {
            isMeasuring = true;
            slowestNs = 0;
            beganNs = nowNs;
            answers = 0;
        }
    }

    /** Records the answer to a request that was sent so long ago. */
    void onAnswer(final long tookNs) {
        answers++;
        slowestNs = Math.max(slowestNs, tookNs);
    }

    /** Ends a span that is over. Call it in each cycle. */
    void onTime(final long nowNs) {
        if (nowNs - pressedNs > spanNs) {
            isMeasuring = false;
            lastNs = 0;
            eachNs = 0;
        } else if (isMeasuring && nowNs - beganNs >= spanNs && answers >= ANSWERS_MIN) {
            final double measuredNs = (double) (nowNs - beganNs) / answers;
            eachNs = Math.min(lastNs, measuredNs);
            lastNs = measuredNs;
            slowestBeforeNs = slowestNs;
            slowestNs = 0;
            beganNs = nowNs;
            answers = 0;
        }
    }

    /** Returns how long so many calls take; 0 if that is not known. */
    long ofNs(final int calls) {
        return (long) (eachNs * calls);
    }

    /**
     * Returns how long the answer to a request may take, which also depends on the calls of other
     * clients; 0 if the cluster keeps up.
     */
    long answerNs() {
        return !isMeasuring ? 0 : lastNs == 0 ? slowestNs : Math.max(slowestNs, slowestBeforeNs);
    }

    /** Whether calls have lately waited for others. */
    boolean isPressed() {
        return isMeasuring;
    }
}
