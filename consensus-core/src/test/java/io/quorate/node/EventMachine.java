package io.quorate.node;

import io.quorate.port.BatchListener;
import io.quorate.port.LeadershipListener;
import io.quorate.port.MembershipListener;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimedStateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A state machine that writes down what it is told. Its commands are {@code after MS ID}, which
 * schedules a timer by date, {@code wait MS ID} for one by duration, {@code cancel ID}, and any
 * other text.
 */
final class EventMachine
        implements
            StateMachine,
            LeadershipListener,
            MembershipListener,
            TimedStateMachine,
            TimerStateMachine,
            BatchListener {
    /** What all members must see alike: commands, timers and members, each with its time. */
    final List<String> events = new ArrayList<>();
    /** What each member sees for itself. */
    final List<String> leadership = new ArrayList<>();
    /** What it was told beside commands since its state was cleared last. */
    final List<String> facts = new ArrayList<>();
    long batchEnd;
    int batches;
    long lastIndex;
    long nowMs;
    private Timers timers;

    private void note(final String event) {
        events.add(event + " @" + nowMs);
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final String text = command.getStringWithoutLengthUtf8(offset, length);
        final String[] words = text.split(" ", -1);
        lastIndex = index;
        note(index + " " + text);
        if (words[0].equals("after")) {
            timers.schedule(Long.parseLong(words[2]), nowMs + Long.parseLong(words[1]));
        } else if (words[0].equals("wait")) {
            timers.scheduleAfter(Long.parseLong(words[2]), Long.parseLong(words[1]));
        } else if (words[0].equals("cancel")) {
            note("cancelled: " + timers.cancel(Long.parseLong(words[1])));
        }
        return 0;
    }

    @Override
    public void useTimers(final Timers given) {
        timers = given;
    }

    @Override
    public void onTimer(final long id) {
        note("timer " + id);
    }

    @Override
    public void onTime(final long timeMs) {
        nowMs = timeMs;
        facts.add("time");
    }

    /** Is called after a restore, too, and then with the members that the state knows already. */
    @Override
    public void onMembers(final List<Member> members) {
        facts.add("members");
        final String now = "members " + members.stream().map(member -> member.id()
                + (member.isVoter() ? "" : " without a vote")).collect(Collectors.joining(", "));
        final String last = events.stream().filter(event -> event.startsWith("members"))
                .reduce("", (first, second) -> second);
        if (!last.startsWith(now + " @")) {
            note(now);
        }
    }

    @Override
    public void onBatchEnd(final long index) {
        batchEnd = index;
        batches++;
    }

    @Override
    public void onLeading(final long term) {
        leadership.add("leads in " + term + " after " + lastIndex);
    }

    @Override
    public void onLeadingEnded(final long term) {
        leadership.add("ended " + term);
    }

    @Override
    public void onFollowing(final int leaderId, final long term) {
        leadership.add("follows " + leaderId + " in " + term);
        facts.add("leader " + leaderId);
    }

    @Override
    public SnapshotView snapshot() {
        final UnsafeBuffer copy = new UnsafeBuffer(
                String.join("\n", events).getBytes(StandardCharsets.UTF_8));
        return SnapshotView.of(copy);
    }

    @Override
    public void beginRestore() {
        events.clear();
        facts.clear();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        events.addAll(List.of(record.getStringWithoutLengthUtf8(offset, length).split("\n")));
    }
}
