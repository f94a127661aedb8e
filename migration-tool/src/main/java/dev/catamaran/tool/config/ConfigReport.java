package dev.catamaran.tool.config;

import java.util.List;
import java.util.Map;

/**
 * What a migration did, or would do, to configs, namespaces and users.
 *
 * @param source how many items of each kind the source has
 * @param planned writes that were needed
 * @param written writes that were acknowledged
 * @param kept items that only the target has; they stay
 * @param writingMillis how long the writes took
 * @param differences from the target to the source: before the first write, those to be written;
 *     after it, those that stayed
 * @param conflicts items that the target has changed or removed, and that were not written
 * @param lost items and fields that the target cannot hold, each with the remedy
 * @param failures writes that the target refused
 * @param notes what the run could not see, or left out
 */
public record ConfigReport(
        Map<String, Integer> source,
        String digest,
        long planned,
        long written,
        long kept,
        long writingMillis,
        Findings<ItemDifference> differences,
        Findings<String> conflicts,
        Findings<String> lost,
        Findings<String> failures,
        List<String> notes) {}
