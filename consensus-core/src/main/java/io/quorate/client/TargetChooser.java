package io.quorate.client;

import java.util.Map;

/**
 * Chooses the member that a client sends to: the leader if a reply has named it, else the next one
 * that has not failed lately.
 */
final class TargetChooser {
    private final Channel channel;
    private final long responseNs;
    private Map<Integer, String> members;        // as the channel last had them
    private DeadMemberList dead;
    private int target;

    TargetChooser(final Channel channel, final ClientSettings settings, final long nowNs) {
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

    /** The target has answered. */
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

    /** Whether to go to the leader that the target has named after it forwarded a command. */
    boolean isWorthFollowing(final int leader, final long nowNs) {
        return isOtherMember(leader) && !dead.isDead(leader, nowNs);
    }

    /** Whether to go at once to the leader that the target has named in a refusal. */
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

    /** The member to ask after the target has gone or fallen silent. */
    int afterFailure(final long nowNs) {
        dead.failed(target, nowNs);
        return dead.nextAfter(target, nowNs);
    }

    /** Whether the target has failed lately, too, as all members have. */
    boolean haveAllFailed(final long nowNs) {
        return dead.isDead(target, nowNs);
    }
}
