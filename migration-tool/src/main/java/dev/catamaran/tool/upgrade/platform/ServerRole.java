package dev.catamaran.tool.upgrade.platform;

/** Which server a platform stops or starts. */
public enum ServerRole {
    /** The operator's Nacos 1.x, beside members. */
    NACOS1,
    MEMBER,
    /** The Nacos that follows a member. */
    NACOS2,
    /** The earlier release of a {@link Request}. */
    OLD,
    /** The later release of a {@link Request}. */
    NEW,
    /** Whichever release runs, with the operator's current settings. */
    SAME,
    COMPANION
}
