package io.quorate.node;

/**
 * How far one member is in the first upgrade of its cluster, that to wire version 5.
 * {@link MemberStatus#formats} tells of all upgrades; see docs/internals/formats.md.
 */
public enum UpgradeState {
    /** It runs a build that reads only the old formats. */
    OLD_BUILD,
    /** It reads the new formats, and knows of no committed upgrade. */
    NOT_UPGRADED,
    /** It knows that the upgrade is committed. */
    UPGRADED
}
