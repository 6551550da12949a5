package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.rig.ElectionEvent.Kind;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.results.Measure;
import io.quorate.results.Trial;
import java.util.List;
import java.util.function.Predicate;

/**
 * The phases of one election, derived from what the members recorded after the fault.
 * <pre>
 *   t0 fault ── t2 suspected ── t3 stood ── t4 elected ── t5 heard ── t6 established ── t7 client
 *   t1 last heard: most often before the fault
 * </pre>
 * Times are of {@code System.nanoTime}. Members with threads of their own record an event a little
 * after it happened; times are corrected so that no cause follows its effect. If leadership was
 * transferred, nobody suspected the leader, and all time until the candidacy counts as detection.
 *
 * @param lastHeardNs when the winner last heard from the old leader, or {@link #UNHEARD}
 * @param rounds      candidacies of all members, the successful one included
 */
public record ElectionPhases(long faultNs, long lastHeardNs, long suspectedNs, long stoodNs,
        long electedNs, long heardNs, long establishedNs, int rounds) {
    /** There was no old leader, or it won again, or its last message was not recorded. */
    static final long UNHEARD = Long.MIN_VALUE;

    /**
     * Returns the phases of the last election that was won by {@code endNs}.
     *
     * @param events all events since the fault, in order
     * @param endNs when the client saw the first commit, or when the election was over
     * @throws IllegalStateException if the events tell of no election
     */
    public static ElectionPhases of(final List<ElectionEvent> events, final long faultNs,
            final long endNs) {
        final ElectionEvent elected = last(events,
                event -> event.kind() == Kind.ELECTED && event.atNs() - endNs <= 0);
        final Predicate<ElectionEvent> isWinners = event -> event.member() == elected.member()
                && event.term() == elected.term();
        final long established = Math.min(endNs, first(events,
                isWinners.and(event -> event.kind() == Kind.ESTABLISHED)).atNs());
        final long heard = Math.min(established, first(events,
                event -> event.kind() == Kind.HEARS_LEADER && event.term() == elected.term()
                        && event.leader() == elected.member()).atNs());
        final long won = Math.min(heard, elected.atNs());
        final long stood = Math.min(won, first(events,
                isWinners.and(event -> event.kind() == Kind.STANDS)).atNs());
        final long suspected = Math.min(stood, events.stream()
                .filter(event -> event.kind() == Kind.SUSPECTS).mapToLong(ElectionEvent::atNs)
                .findFirst().orElse(stood));
        final long rounds = events.stream().filter(event -> event.kind() == Kind.STANDS
                && event.term() <= elected.term()).count();
        return new ElectionPhases(faultNs, lastHeard(events, elected.member()), suspected, stood,
                won, heard, established, (int) rounds);
    }

    /**
     * Returns when the winner last heard from the member that led at the time of the fault. That
     * leader has the oldest term of all leaders lost since; the winner may have followed others in
     * between.
     */
    private static long lastHeard(final List<ElectionEvent> events, final int winner) {
        final List<ElectionEvent> contacts =
                events.stream().filter(event -> event.kind() == Kind.LAST_HEARD).toList();
        final long term = contacts.stream().mapToLong(ElectionEvent::term).min().orElse(0);
        return contacts.stream().filter(event -> event.member() == winner && event.term() == term)
                .mapToLong(ElectionEvent::atNs).reduce((earlier, later) -> later).orElse(UNHEARD);
    }

    /**
     * Returns the phases of the election after a fault. Returns null if none was won by
     * {@code endNs}, as when the faulted member had just lost its leadership.
     */
    static ElectionPhases ofFault(final List<ElectionEvent> events, final long faultNs,
            final long endNs) {
        return events.stream().noneMatch(
                event -> event.kind() == Kind.ELECTED && event.atNs() - endNs <= 0) ? null
                        : of(events, faultNs, endNs);
    }

    /** Returns whether the events contain a complete election that was won by {@code endNs}. */
    public static boolean areWhole(final List<ElectionEvent> events, final long endNs) {
        final ElectionEvent elected = events.stream().filter(event -> event.kind() == Kind.ELECTED
                && event.atNs() - endNs <= 0).reduce((earlier, later) -> later).orElse(null);
        return elected != null && List.of(Kind.STANDS, Kind.ESTABLISHED, Kind.HEARS_LEADER)
                .stream().allMatch(kind -> events.stream().anyMatch(event -> event.kind() == kind
                        && event.term() == elected.term() && elected.member()
                                == (kind == Kind.HEARS_LEADER ? event.leader() : event.member())));
    }

    private static ElectionEvent first(final List<ElectionEvent> events,
            final Predicate<ElectionEvent> wanted) {
        return events.stream().filter(wanted).findFirst().orElseThrow(() -> missing(events));
    }

    private static ElectionEvent last(final List<ElectionEvent> events,
            final Predicate<ElectionEvent> wanted) {
        return events.stream().filter(wanted).reduce((earlier, later) -> later)
                .orElseThrow(() -> missing(events));
    }

    private static IllegalStateException missing(final List<ElectionEvent> events) {
        return new IllegalStateException("no whole election since the fault: " + events);
    }

    /** Adds the phases to a trial. */
    public Trial addTo(final Trial trial) {
        final Trial told = lastHeardNs == UNHEARD ? trial
                : trial.with(Measure.LAST_HEARD_NS, lastHeardNs - faultNs);
        return told.with(Measure.ELECTION_NS, heardNs - faultNs)
                .with(Measure.DETECT_NS, suspectedNs - faultNs)
                .with(Measure.STAND_NS, stoodNs - suspectedNs)
                .with(Measure.VOTE_NS, electedNs - stoodNs)
                .with(Measure.ANNOUNCE_NS, heardNs - electedNs)
                .with(Measure.ESTABLISH_NS, establishedNs - heardNs)
                .with(Measure.ROUNDS, rounds);
    }
}
