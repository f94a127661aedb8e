package dev.catamaran.tool.bridge.plan;

import dev.catamaran.registry.records.InstanceRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What to do for one service in one direction.
 *
 * @param writes additions first, so that a list is never empty in between
 * @param kept the copies that stay as they are; the ephemeral ones must be renewed
 * @param held how many of those stay only because removals are on hold
 * @param emptySince when the source was first seen without any original, while copies remain
 */
public record CopyPlan(
        List<CopyWrite> writes,
        List<InstanceRecord> kept,
        List<Finding> findings,
        int held,
        OptionalLong emptySince) {

    public static final CopyPlan NONE = keeping(List.of());

    static CopyPlan keeping(List<InstanceRecord> copies) {
        return new CopyPlan(List.of(), copies, List.of(), 0, OptionalLong.empty());
    }

    public boolean withdraws() {
        return writes.stream().anyMatch(write -> write.action() == CopyWrite.Action.WITHDRAW);
    }

    /** This plan without the withdrawals that a plan from another member's list does not have. */
    public CopyPlan confirmedBy(CopyPlan other) {
        List<CopyWrite> agreed = new ArrayList<>();
        List<InstanceRecord> staying = new ArrayList<>(kept);
        Set<CopyWrite> others = new HashSet<>(other.writes);
        for (CopyWrite write : writes) {
            if (write.action() != CopyWrite.Action.WITHDRAW || others.contains(write)) {
                agreed.add(write);
            } else {
                staying.add(write.copy());
            }
        }
        return new CopyPlan(List.copyOf(agreed), List.copyOf(staying), findings, held, emptySince);
    }
}
