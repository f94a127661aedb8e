package dev.catamaran.tool.upgrade.file;

/**
 * What a platform must know about a job: how many servers stop together, and whether members run.
 *
 * @param hasOutage whether all servers stop at once, so that none answers for a while
 */
public record Replacement(int servers, boolean hasOutage, boolean hasMembers) {

    public boolean isSingleServer() {
        return servers == 1;
    }

    /** Whether several servers stop at once. */
    public boolean stopsCluster() {
        return hasOutage && servers > 1;
    }

    /** Whether servers of two Nacos releases run in one cluster. */
    public boolean mixesReleases() {
        return !hasOutage && !hasMembers;
    }
}
