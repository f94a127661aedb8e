package dev.catamaran.tool.config;

/** What a migration does with records that may be newer at the target than at the source. */
public enum OnConflict {
    /** Write nothing and name them. */
    REFUSE,
    /** Write the source's records over them. */
    OVERWRITE,
    /** Leave them as they are and carry the rest. */
    KEEP_TARGET
}
