package dev.catamaran.server.health;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.member.DistroHash;
import java.util.List;

/**
 * What a member has to check, and with whom it shares the work.
 *
 * @param primary the stack whose instances are checked: never that of the mirror
 * @param table its records, as this member has them
 * @param self this member's address
 * @param members addresses of all members that are there now, self included
 * @param switches the cluster's switches
 */
public record CheckDuty(
        Stack primary,
        RegistryTable table,
        String self,
        List<String> members,
        SwitchRecord switches) {

    public CheckDuty {
        requireNonNull(primary, "primary is null");
        requireNonNull(table, "table is null");
        requireNonNull(self, "self is null");
        members = members.stream().sorted().toList();
        requireNonNull(switches, "switches is null");
    }

    /** Whether the work is shared out in the same way, whatever the records are. */
    boolean sharesWorkAs(CheckDuty other) {
        return primary == other.primary
                && self.equals(other.self)
                && members.equals(other.members)
                && switches.equals(other.switches);
    }

    /**
     * The member whose share something is. All members of a cluster, real ones too, share the work
     * out by the hash of a text: 1.x that of a service with its group, 2.x that of an address
     * (spec: legacy-raft 7.1, jraft-groups 6.5).
     */
    public String owner(String tag) {
        return DistroHash.owner(members, tag);
    }
}
