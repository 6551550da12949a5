package io.quorate.node;

/**
 * How far one member is in the upgrade of its cluster to the formats of the caller's build.
 * {@link MemberStatus#formats} has the versions.
 */
public enum UpgradeState {
    /** It runs a build that reads only the old formats. */
    OLD_BUILD,
    /** It reads the new formats, and knows of no committed upgrade to them. */
    NOT_UPGRADED,
    /** It knows that the upgrade is committed. */
    UPGRADED
}
