package io.quorate.internal.raft;

import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Plays a scenario and records the messages that the members exchange. A line of a scenario is a
 * comment ({@code #}) or one of
 * <pre>
 *   members 3 promise 150     always first: the number of members, and how long voters promise the
 *                             leader to vote for no other, in milliseconds (0 by default)
 *   log 1: 1 1 2              the log of member 1, as the terms of its entries
 *   1 times out               its election timeout expires
 *   1 waits 10                milliseconds
 *   1 proposes 2              commands; one if there is no number
 *   1 restarts                with what its disk has
 *   1 snapshots 8 2           takes a snapshot up to entry 8, of term 2, drops the log and restarts
 *   1 changes add 4 voter make 2 learner remove 3
 *   join                      starts another process, which is no member yet
 *   pass 100                  milliseconds for all members, without recording messages
 *   1 disk stalls             until "1 disk works"
 *   deliver, lose             all messages in flight, or only those "to 2" or "from 1"
 *   settle                    delivers messages until there are none
 *   cut 1, cut 1 2            the links from and to member 1, or only that from 1 to 2; "heal" ends
 * it
 *   show                      role, term and log positions of all members
 *   show members              the configuration of all members
 * </pre>
 * Indented lines after a line of the scenario are its results.
 */
final class TranscriptPlayer {
    private record Post(int from, Outbox.SentMessage letter) {
        boolean isFrom(final int id) {
            return from == id;
        }

        boolean isTo(final int id) {
            return letter.to() == id;
        }
    }

    private static final int SNAPSHOT_BYTES = 700;

    private final List<String> transcript = new ArrayList<>();
    private final Map<Integer, long[]> logs = new TreeMap<>();
    private final Set<List<Integer>> cuts = new HashSet<>();
    private List<Post> underWay = new ArrayList<>();
    private List<TestMember> members = List.of();
    private int size;
    private long promiseNs;

    /** Plays a scenario and returns its transcript. Results in the given lines are ignored. */
    static List<String> play(final List<String> lines) {
        final TranscriptPlayer script = new TranscriptPlayer();
        for (final String line : lines) {
            if (!line.startsWith("  ")) {
                script.transcript.add(line);
                if (!line.isBlank() && !line.startsWith("#")) {
                    script.perform(line.strip().split("[ :]+"));
                }
            }
        }
        return script.transcript;
    }

    private void perform(final String[] words) {
        switch (words[0]) {
            case "members" -> {
                size = number(words[1]);
                promiseNs = words.length > 3 ? number(words[3]) * TestMember.MS : 0;
            }
            case "log" -> logs.put(number(words[1]), terms(words));
            case "deliver" -> deliver(those(words));
            case "lose" -> underWay.removeIf(those(words));
            case "settle" -> settle();
            case "cut" -> cut(words);
            case "heal" -> cuts.clear();
            case "show" -> {
                if (words.length > 1) {
                    showMembers();
                } else {
                    show();
                }
            }
            case "join" -> members().add(TestMember.joining(members().size() + 1));
            case "pass" -> pass(number(words[1]));
            default -> act(member(number(words[0])), words);
        }
    }

    private static int number(final String word) {
        return Integer.parseInt(word);
    }

    private static long[] terms(final String[] words) {
        final long[] terms = new long[words.length - 2];
        for (int i = 0; i < terms.length; i++) {
            terms[i] = Long.parseLong(words[i + 2]);
        }
        return terms;
    }

    private static Predicate<Post> those(final String[] words) {
        if (words.length == 1) {
            return post -> true;
        }
        final int id = number(words[2]);
        return words[1].equals("to") ? post -> post.isTo(id) : post -> post.isFrom(id);
    }

    private TestMember member(final int id) {
        return members().get(id - 1);
    }

    private List<TestMember> members() {
        if (members.isEmpty()) {
            members = new ArrayList<>();
            for (int id = 1; id <= size; id++) {
                members.add(new TestMember(id, TestMember.config(id, size, id, promiseNs),
                        logs.getOrDefault(id, new long[0])));
            }
        }
        return members;
    }

    private void act(final TestMember member, final String[] words) {
        switch (words[1]) {
            case "times" -> member.timeOut();
            case "waits" -> member.cycle(number(words[2]) * TestMember.MS);
            case "proposes" -> propose(member, words.length > 2 ? number(words[2]) : 1);
            case "restarts" -> member.restart();
            case "snapshots" -> {
                member.snapshot(number(words[2]), number(words[3]), SNAPSHOT_BYTES, true);
                member.restart();
            }
            case "changes" -> change(member, words);
            case "disk" -> {
                member.log.stallDisk(words[2].equals("stalls"));
                member.cycle();
            }
            default -> throw new IllegalArgumentException("unknown command: " + words[1]);
        }
        hearOut(member);
    }

    /** Runs all members for that many milliseconds, without recording their messages. */
    private void pass(final int ms) {
        final int told = transcript.size();
        for (int i = 0; i < ms; i++) {
            for (final TestMember member : members()) {
                hearOut(member.cycle(TestMember.MS));
            }
            settle();
        }
        transcript.subList(told, transcript.size()).clear();
    }

    private void change(final TestMember member, final String[] words) {
        final Raft raft = member.raft();
        MembershipChange change =
                MembershipChange.of(raft.configuration(), raft.configurationIndex());
        for (int at = 2; at < words.length; at += words[at].equals("remove") ? 2 : 3) {
            final int id = number(words[at + 1]);
            change = switch (words[at]) {
                case "add" -> change.add(id, role(words[at + 2]), "");
                case "make" -> change.role(id, role(words[at + 2]));
                default -> change.remove(id);
            };
        }
        final long index = raft.change(change);
        if (index < 0) {
            transcript.add("  " + member.id + " refuses: " + Refusal.name(index));
        }
        member.cycle();
    }

    private static MemberRole role(final String word) {
        return MemberRole.valueOf(word.toUpperCase(java.util.Locale.ROOT));
    }

    private void propose(final TestMember member, final int count) {
        for (int i = 0; i < count; i++) {
            final long index = member.propose();
            if (index < 0) {
                transcript.add("  " + member.id + " refuses: "
                        + (index == Raft.NOT_LEADER ? "not the leader" : "back pressure"));
            }
        }
        member.cycle();
    }

    /** Records the messages that a member has sent, and puts them in flight. */
    private void hearOut(final TestMember member) {
        for (final Outbox.SentMessage letter : member.outbox.take()) {
            final boolean isCut = cuts.contains(List.of(member.id, letter.to()));
            transcript.add("  " + member.id + " " + letter + (isCut ? "   (lost)" : ""));
            if (!isCut) {
                underWay.add(new Post(member.id, letter));
            }
        }
    }

    private void deliver(final Predicate<Post> those) {
        final List<Post> due = underWay.stream().filter(those).toList();
        underWay.removeAll(due);
        for (final TestMember member : members()) {
            final List<Post> heard = due.stream().filter(post -> post.isTo(member.id)).toList();
            if (!heard.isEmpty()) {
                heard.forEach(post -> member.receive(post.letter));
                member.cycle();
                hearOut(member);
            }
        }
    }

    private void settle() {
        while (!underWay.isEmpty()) {
            deliver(post -> true);
        }
    }

    private void cut(final String[] words) {
        final int one = number(words[1]);
        for (int other = 1; other <= members().size(); other++) {
            if (words.length == 2) {
                cuts.add(List.of(one, other));
                cuts.add(List.of(other, one));
            } else if (other == number(words[2])) {
                cuts.add(List.of(one, other));
            }
        }
        underWay.removeIf(post -> cuts.contains(List.of(post.from, post.letter.to())));
    }

    private void showMembers() {
        for (final TestMember member : members()) {
            transcript.add("  " + member.id + " is " + member.raft().role() + " of "
                    + member.raft().configuration());
        }
    }

    private void show() {
        for (final TestMember member : members()) {
            final Raft raft = member.raft();
            transcript.add("  " + member.id + " is " + raft.role() + " term=" + raft.term()
                    + " leader=" + raft.leaderId() + " log=" + member.log.terms() + " durable="
                    + raft.durableIndex() + " commit=" + raft.commitIndex());
        }
    }
}
