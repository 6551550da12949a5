package io.quorate.client;

import java.util.Map;

/**
 * Chooses the member that a client sends to: the leader if a reply has named it, else the next one
 * that has not failed lately.
 */
final class TargetMemberChooser {
    private final Channel channel;
    private final long responseNs;
    private Map<Integer, String> members;        // as the channel last had them
    private DeadMemberList dead;
    private int target;

    TargetMemberChooser(final Channel channel, final ClientSettings settings, final long nowNs) {
        this.channel = channel;
        responseNs = settings.responseNs();
        members = channel.members();
        dead = new DeadMemberList(idsOf(settings.members()), settings.deadNsMin(),
                settings.deadNsMax());
        target = dead.nextAfter(0, nowNs);
    }

    private static int[] idsOf(final Map<Integer, String> members) {
        return members.keySet().stream().mapToInt(id -> id).toArray();
    }

    /** The member to which requests go. */
    int target() {
        return target;
    }

    void switchTo(final int member) {
        target = member;
        channel.forgetRestart(member);
    }

    /** Records that the target has answered, which clears its failures. */
    void onAnswer() {
        dead.answered(target);
    }

    /**
     * Takes over the members that the channel has learned of. Returns 0, or the member to
     * ask if the target has left.
     */
    @SuppressWarnings("ReferenceEquality")       // the channel keeps the object until they change
    int followMembers(final long nowNs) {
        if (channel.members() == members) {
            return 0;
        }
        members = channel.members();
        dead = dead.of(idsOf(members));
        return dead.isMember(target) ? 0 : dead.nextAfter(0, nowNs);
    }

    /** Whether to switch to {@code leader}, which the target named after forwarding a command. */
    boolean isWorthFollowing(final int leader, final long nowNs) {
        return isOtherMember(leader) && !dead.isDead(leader, nowNs);
    }

    /** Whether to switch at once to {@code leader}, which the target named in a refusal. */
    boolean isWorthTrying(final int leader, final long nowNs) {
        return isOtherMember(leader) && !dead.hasJustFailed(leader, nowNs, responseNs);
    }

    private boolean isOtherMember(final int leader) {
        return leader != 0 && leader != target && dead.isMember(leader);
    }

    /** The member to ask after the target has refused without naming a leader worth trying. */
    int afterRefusal(final long nowNs) {
        return dead.nextAfterRefusal(target, nowNs);
    }

    /** Marks the target as failed, as it is gone or silent, and returns the member to ask next. */
    int afterFailure(final long nowNs) {
        dead.failed(target, nowNs);
        return dead.nextAfter(target, nowNs);
    }

    /** Whether all members have failed lately, which is so if even the chosen target has. */
    boolean haveAllFailed(final long nowNs) {
        return dead.isDead(target, nowNs);
    }
}
