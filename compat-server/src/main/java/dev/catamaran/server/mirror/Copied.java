package dev.catamaran.server.mirror;

import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the tail has made of the target since the last barrier. The mirror compares with this
 * member's copy of the target, which must hold what was copied before, or its removal would be
 * missed. A barrier makes sure of that, and costs more than a slice does; it is not needed where
 * the copy is seen to hold it. Touched by the mirror's thread only.
 */
final class Copied {

    /** Services that are kept in mind; a barrier for so many costs next to nothing. */
    static final int MOST = 4_096;

    /** Digest of each service once its commands are applied; empty for one that is gone then. */
    private final Map<ServiceKey, Optional<Digest>> made = new HashMap<>();

    private boolean known;

    /** This member's copy of the target has passed a barrier. */
    void reached() {
        made.clear();
        known = true;
    }

    /** Something may be written to the target that is not noted here. */
    void forget() {
        known = false;
    }

    /** These commands, planned from {@code source}, go to the target; forget if one fails. */
    void sending(List<RegistryCommand> commands, RegistryTable source) {
        commands.stream()
                .map(RegistryCommand::service)
                .distinct()
                .forEach(key -> made.put(key, source.digest(key)));
    }

    /** Whether this member's copy of the target holds all that was copied of these services. */
    boolean isSeen(Collection<ServiceKey> services, RegistryTable target) {
        return known
                && made.size() <= MOST
                && services.stream()
                        .filter(made::containsKey)
                        .allMatch(key -> target.digest(key).equals(made.get(key)));
    }
}
