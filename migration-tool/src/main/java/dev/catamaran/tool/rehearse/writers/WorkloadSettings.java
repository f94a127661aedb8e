package dev.catamaran.tool.rehearse.writers;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * The settings of a {@link Workload}.
 *
 * @param members addresses of all members, {@code ip:port}
 * @param writesPerSecond operations begun per second over all writers, at least 1
 * @param scratch folder for the real client's logs and caches
 * @param probedPort if present, instances get loopback addresses with this port, which members
 *     probe; else addresses that members on loopback leave alone
 */
public record WorkloadSettings(
        List<String> members, int writesPerSecond, Path scratch, OptionalInt probedPort) {

    /** Settings for instances that are not probed. */
    public WorkloadSettings(List<String> members, int writesPerSecond, Path scratch) {
        this(members, writesPerSecond, scratch, OptionalInt.empty());
    }

    public WorkloadSettings {
        members = List.copyOf(members);
        requireNonNull(scratch, "scratch is null");
        if (members.isEmpty() || writesPerSecond < 1) {
            throw new IllegalArgumentException("no members, or fewer than one write per second");
        }
    }
}
