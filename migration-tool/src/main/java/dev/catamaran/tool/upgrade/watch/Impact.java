package dev.catamaran.tool.upgrade.watch;

import java.util.Map;

/**
 * What one reading adds to the account of what clients saw.
 *
 * @param failedProbes the lists and canary writes that failed at servers in service
 * @param missedMs the instances that such a server had lacked, each with the length of that gap
 */
public record Impact(int failedProbes, Map<String, Long> missedMs) {}
