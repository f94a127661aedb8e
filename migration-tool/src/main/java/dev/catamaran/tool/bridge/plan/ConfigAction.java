package dev.catamaran.tool.bridge.plan;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What to do with one config. An edit in the new cluster is never overwritten. */
public enum ConfigAction {
    /** Both clusters agree. */
    NONE,
    PUBLISH,
    /** The old cluster no longer has it, and the new one has what the bridge wrote. */
    DELETE,
    /** Somebody else wrote or deleted it in the new cluster. */
    KEEP_EDIT;

    /**
     * Decides by the MD5 of the content; null where there is none.
     *
     * @param copied the content on which both clusters last agreed
     */
    public static ConfigAction of(
            @Nullable String source, @Nullable String target, @Nullable String copied) {
        if (Objects.equals(source, target)) {
            return NONE;
        }
        if (!Objects.equals(target, copied)) {
            return KEEP_EDIT;
        }
        return source == null ? DELETE : PUBLISH;
    }
}
