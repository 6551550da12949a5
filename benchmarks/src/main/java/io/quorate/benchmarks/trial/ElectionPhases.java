package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.rig.ElectionEvent.Kind;
import io.quorate.results.run.Measure;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The phases of one election, derived from what the members recorded after the fault.
 * <pre>
 *   t0 fault ── t2 suspected ── t3 stood ── t4 elected ── t5 heard ── t6 established ── t7 client
 *   t1 last heard: most often before the fault
 * </pre>
 * Times are of {@code System.nanoTime}. Members with threads of their own record an event a little
 * after it happened; times are corrected so that no cause follows its effect. For the same reason,
 * elections are ordered by their terms, not by when their winners recorded them.
 *
 * <p>t2 is when the first detector suspects the leader. The wait that follows, and the pre-vote,
 * belong to the next phase. If no detector had a leader to suspect, as at a cold start, t2 is the
 * first pre-vote. If leadership was transferred, it is the first candidacy.
 *
 * @param lastHeardNs when the winner last heard from the old leader, or {@link #UNHEARD}
 * @param rounds      candidacies of all members, the successful one included
 */
public record ElectionPhases(long faultNs, long lastHeardNs, long suspectedNs, long stoodNs,
        long electedNs, long heardNs, long establishedNs, int rounds) {
    /** There was no old leader, or it won again, or its last message was not recorded. */
    static final long UNHEARD = Long.MIN_VALUE;
    private static final Comparator<ElectionEvent> BY_TERM =
            Comparator.comparingLong(ElectionEvent::term);

    /**
     * Returns the phases of the last election that was won by {@code endNs}. Empty if none was, or
     * if it began before the fault, as when the struck member had just lost its leadership. Also
     * empty if a later term cut it short, because a member records one change in a duty cycle.
     *
     * @param events all events since the fault, in order
     * @param endNs  when the client saw the first commit, or when the election was over
     * @throws IllegalStateException if the events lack a phase of that election for another reason
     */
    public static Optional<ElectionPhases> of(final List<ElectionEvent> events, final long faultNs,
            final long endNs) {
        return lastElected(events, endNs).filter(elected -> hasStoodSinceFault(events, elected))
                .filter(elected -> isWhole(events, elected)
                        || events.stream().noneMatch(event -> event.term() > elected.term()))
                .map(elected -> of(events, faultNs, elected,
                        Math.min(endNs, required(events, Kind.ESTABLISHED, elected))));
    }

    /**
     * Returns the phases of the first election whose winner was heard, whatever followed it. If
     * that leader lost its term before it committed, the next one's commit ends the last phase.
     * Empty if that election began before the fault.
     *
     * @param events all events since the fault, in order, up to a commit of some leader
     */
    public static Optional<ElectionPhases> ofFirst(final List<ElectionEvent> events,
            final long faultNs) {
        return all(events, Kind.ELECTED)
                .filter(elected -> first(events, Kind.HEARS_LEADER, elected).isPresent())
                .min(BY_TERM).filter(elected -> hasStoodSinceFault(events, elected))
                .map(elected -> of(events, faultNs, elected, all(events, Kind.ESTABLISHED)
                        .filter(event -> event.term() >= elected.term()).findFirst()
                        .orElseThrow(() -> notWhole(events)).atNs()));
    }

    /** A member records its candidacy before its win, so a missing one is older than the fault. */
    private static boolean hasStoodSinceFault(final List<ElectionEvent> events,
            final ElectionEvent elected) {
        return first(events, Kind.STANDS, elected).isPresent();
    }

    private static ElectionPhases of(final List<ElectionEvent> events, final long faultNs,
            final ElectionEvent elected, final long established) {
        final long heard = Math.min(established, required(events, Kind.HEARS_LEADER, elected));
        final long won = Math.min(heard, elected.atNs());
        final long stood = Math.min(won, required(events, Kind.STANDS, elected));
        final long suspected = Math.max(faultNs, firstSuspicionNs(events, stood));
        final long rounds =
                all(events, Kind.STANDS).filter(each -> each.term() <= elected.term()).count();
        return new ElectionPhases(faultNs, lastHeard(events, elected.member()), suspected, stood,
                won, heard, established, (int) rounds);
    }

    private static long required(final List<ElectionEvent> events, final Kind kind,
            final ElectionEvent elected) {
        return first(events, kind, elected).orElseThrow(() -> notWhole(events));
    }

    private static IllegalStateException notWhole(final List<ElectionEvent> events) {
        return new IllegalStateException("no complete election since the fault: " + events);
    }

    /**
     * Returns when a detector first suspected the original leader, or else when the first pre-vote
     * or candidacy began. A leader that is cut off may start a pre-vote long before anybody
     * suspects it. What came after the winner stood was not the cause.
     */
    private static long firstSuspicionNs(final List<ElectionEvent> events, final long stoodNs) {
        final long newTerm = all(events, Kind.ELECTED).min(BY_TERM).orElseThrow().term();
        final List<ElectionEvent> causes =
                Stream.concat(all(events, Kind.SUSPECTS), all(events, Kind.STANDS))
                        .filter(event -> event.atNs() - stoodNs <= 0).toList();
        return causes.stream().filter(event -> event.leader() != 0 && event.term() < newTerm)
                .mapToLong(ElectionEvent::atNs).min()
                .orElse(causes.stream().mapToLong(ElectionEvent::atNs).min().orElse(stoodNs));
    }

    /**
     * Returns when the election's winner last heard from the original leader, which led at the time
     * of the fault.
     */
    private static long lastHeard(final List<ElectionEvent> events, final int winner) {
        final long term =
                all(events, Kind.LAST_HEARD).mapToLong(ElectionEvent::term).min().orElse(0);
        return all(events, Kind.LAST_HEARD)
                .filter(event -> event.member() == winner && event.term() == term)
                .mapToLong(ElectionEvent::atNs).reduce((earlier, later) -> later).orElse(UNHEARD);
    }

    /** Returns whether the events contain a complete election that was won by {@code endNs}. */
    public static boolean areWhole(final List<ElectionEvent> events, final long endNs) {
        return lastElected(events, endNs).filter(elected -> isWhole(events, elected)).isPresent();
    }

    private static boolean isWhole(final List<ElectionEvent> events, final ElectionEvent elected) {
        return Stream.of(Kind.STANDS, Kind.ESTABLISHED, Kind.HEARS_LEADER)
                .allMatch(kind -> first(events, kind, elected).isPresent());
    }

    private static Optional<ElectionEvent> lastElected(final List<ElectionEvent> events,
            final long endNs) {
        return all(events, Kind.ELECTED).filter(event -> event.atNs() - endNs <= 0).max(BY_TERM);
    }

    /** The time of the first event of a kind that is about the winner and its term. */
    private static Optional<Long> first(final List<ElectionEvent> events, final Kind kind,
            final ElectionEvent elected) {
        final ToIntFunction<ElectionEvent> about =
                kind == Kind.HEARS_LEADER ? ElectionEvent::leader : ElectionEvent::member;
        return all(events, kind).filter(event -> event.term() == elected.term()
                && about.applyAsInt(event) == elected.member())
                .map(ElectionEvent::atNs).findFirst();
    }

    private static Stream<ElectionEvent> all(final List<ElectionEvent> events, final Kind kind) {
        return events.stream().filter(event -> event.kind() == kind);
    }

    /** The lengths of the phases, in a new map. */
    Map<Measure, Long> times() {
        final Map<Measure, Long> times = new EnumMap<>(Map.of(
                Measure.ELECTION_NS, heardNs - faultNs,
                Measure.DETECT_NS, suspectedNs - faultNs,
                Measure.STAND_NS, stoodNs - suspectedNs,
                Measure.VOTE_NS, electedNs - stoodNs,
                Measure.ANNOUNCE_NS, heardNs - electedNs,
                Measure.ESTABLISH_NS, establishedNs - heardNs,
                Measure.ROUNDS, (long) rounds));
        if (lastHeardNs != UNHEARD) {
            times.put(Measure.LAST_HEARD_NS, lastHeardNs - faultNs);
        }
        return times;
    }

    /** Returns the phases' durations, and those until a client's commit at {@code committedNs}. */
    public Map<Measure, Long> timesOfFailover(final long committedNs) {
        final Map<Measure, Long> times = times();
        times.put(Measure.FAILOVER_NS, committedNs - faultNs);
        times.put(Measure.CLIENT_NS, committedNs - establishedNs);
        return times;
    }
}
