package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.rig.Member;
import io.quorate.results.run.Timeline;
import java.util.ArrayList;
import java.util.List;

/** Collects the events of members and requests in one trial, for its time line. */
final class TrialEvents {
    private static final int CLIENT = 0;

    private final long faultNs;
    private final List<Timeline.Moment> moments = new ArrayList<>();

    /** Times of events are relative to the fault. */
    TrialEvents(final long faultNs) {
        this.faultNs = faultNs;
    }

    /** Adds each member's role at the fault, and the fault itself. */
    void began(final List<Member> members, final Member victim, final boolean ends) {
        for (final Member member : members) {
            add(-1, member.id(), member == victim ? "leads" : "follows");
        }
        add(0, victim.id(), ends ? "crashes" : "fault");
    }

    /** Adds the start of all members, which were stopped. */
    void beganCold(final List<Member> members) {
        members.forEach(member -> add(0, member.id(), "waits"));
    }

    private void add(final long atNs, final int member, final String event) {
        moments.add(new Timeline.Moment(atNs, member, event, 0, 0, 0));
    }

    /** Adds the changes of role, term and leader that the members recorded. */
    void elections(final List<ElectionEvent> events) {
        events.forEach(event -> moments.add(new Timeline.Moment(event.atNs() - faultNs,
                event.member(), ParameterLabels.of(event.kind()), event.term(), event.leader(),
                0)));
    }

    /** Adds a request, with the time of its answer; 0 if it was never answered. */
    void request(final long dueNs, final long answeredNs) {
        final boolean isAnswered = answeredNs != 0;
        moments.add(new Timeline.Moment(dueNs - faultNs, CLIENT,
                isAnswered ? "request" : "unanswered", 0, 0, isAnswered ? answeredNs - dueNs : 0));
    }

    List<Timeline.Moment> all() {
        return moments;
    }
}
